// Characters that are invisible or change the direction of text are shown as <U+202E>. Otherwise a path, an ACL or
// data could pass for others.

const HIDDEN = /(?![\t\n]|\r\n)[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
const MARK = /<U\+([0-9A-F]{4,5})>/g;
const BEFORE_MARK = /<(?=U\+[0-9A-F]{4,5}>)/g;

const mark = (character) => `<U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}>`;

export const visible = (text) => text.replace(HIDDEN, mark);

/// Does it for all text of a page, whichever view has drawn it.
export function showHidden(root) {
  const nodes = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = nodes.nextNode(); node; node = nodes.nextNode()) {
    const shown = visible(node.data);
    if (shown !== node.data) {
      node.data = shown;
    }
  }
}

/// For a field that is edited: `fromField` gives back the same text, also if that contains what looks like a mark.
export const toField = (text) => visible(text.replace(BEFORE_MARK, mark));

/// The same for a field of one line, which would drop line ends.
export const toLine = (text) => toField(text).replace(/[\r\n]/g, mark);

export const fromField = (text) => text.replace(MARK, (all, digits) => {
  const character = String.fromCodePoint(parseInt(digits, 16));
  return character === '<' || toLine(character) === all ? character : all;
});
