// The layout of JSON text. Values stay as they are written: parsing them would round long numbers.

const PRETTY = { indent: '  ', colon: ': ', comma: ',' };
const COMPACT = { indent: null, colon: ':', comma: ',' };
const SPACED = { indent: null, colon: ': ', comma: ', ' };

/// Null if `text` is JSON, else why not.
export function complaint(text) {
  try {
    JSON.parse(text);
    return null;
  } catch (e) {
    return e.message;
  }
}

const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

function lay(text, { indent, colon, comma }) {
  const parts = [];
  let depth = 0;
  let before = '';
  const line = () => parts.push(indent === null ? '' : '\n' + indent.repeat(depth));
  for (const [token] of text.matchAll(TOKENS)) {
    const closes = token === '}' || token === ']';
    if (closes) {
      depth--;
    }
    // Empty objects and lists stay on one line.
    if ((before === '{' || before === '[') ? !closes : closes || before === ',') {
      line();
    }
    parts.push(token === ':' ? colon : token === ',' ? comma : token);
    if (token === '{' || token === '[') {
      depth++;
    }
    before = token;
  }
  return parts.join('');
}

export const pretty = (text) => lay(text, PRETTY);

export const isOnOneLine = (text) => !text.trim().includes('\n');

/// `text` on one line, with spaces as in `model`.
export const onOneLine = (text, model) => lay(text, model && lay(model, SPACED) === model.trim() ? SPACED : COMPACT);

export const looksLikeJson = (text) => /^\s*[[{]/.test(text) && complaint(text) === null;
