// Translations. The keys are the English texts; `{name}` stands for a value.

import { CHINESE } from './words/console.js';
import { ELECTIONS } from './words/elections.js';
import { CHINESE as ZNODES } from './znodes/words.js';

const WORDS = { ...ZNODES, ...ELECTIONS, ...CHINESE };
const LANGUAGE = 'quorate-language';

export const language = () => localStorage.getItem(LANGUAGE) || (navigator.language.startsWith('zh') ? 'zh' : 'en');

export function speak(other) {
  localStorage.setItem(LANGUAGE, other);
  document.documentElement.lang = other === 'zh' ? 'zh-CN' : 'en';
}

/// The text in the language of the reader, with the values in place of `{name}`.
export const t = (text, values = {}) =>
  ((language() === 'zh' && WORDS[text]) || text).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);
