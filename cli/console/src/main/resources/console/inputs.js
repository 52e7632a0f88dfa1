// Translates the server's sentences that contain values, such as the errors about an input.

import { language, t } from './words.js';
import { INPUTS } from './words/inputs.js';

const VALUE = /\{(\w+)\}/g;

const PATTERNS = Object.entries(INPUTS).map(([english, chinese]) => ({
  chinese,
  pattern: new RegExp(`^${english.replace(/[.*+?^$()|[\]\\]/g, '\\$&').replace(VALUE, '(?<$1>.*?)')}$`, 's'),
}));

/// The first pattern that matches counts. A value named `problem` is a sentence too; all others are the user's text.
export function translated(sentence) {
  for (const { pattern, chinese } of language() === 'zh' && t(sentence) === sentence ? PATTERNS : []) {
    const found = pattern.exec(sentence);
    if (found) {
      return chinese.replace(VALUE, (_, name) => (name === 'problem' ? translated(found.groups[name]) : found.groups[name]));
    }
  }
  return t(sentence);
}
