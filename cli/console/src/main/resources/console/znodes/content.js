// The data of a znode as text or bytes. Applications such as Solr and Pulsar store compressed text.

const MOST_UNPACKED_BYTES = 8 << 20;

const decode = (base64) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

function packing(bytes) {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) {
    return 'gzip';
  }
  // zlib, which browsers call deflate: its first two bytes are a multiple of 31.
  return bytes[0] === 0x78 && ((bytes[0] << 8) + bytes[1]) % 31 === 0 ? 'deflate' : null;
}

async function unpack(bytes, format) {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(format)).getReader();
  const chunks = [];
  let size = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    size += part.value.length;
    if (size > MOST_UNPACKED_BYTES) {
      await reader.cancel();
      return null;
    }
    chunks.push(part.value);
  }
  return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(await new Blob(chunks).arrayBuffer());
}

async function unpacked(bytes, format) {
  try {
    return await unpack(bytes, format);
  } catch {
    // It only looked like compressed text.
    return null;
  }
}

/// `text` is null for binary data, and for text that a text field cannot keep as it is: with mixed ends of lines.
export async function contentOf({ text, base64 }) {
  const none = text === undefined && base64 === undefined;
  const bytes = base64 === undefined ? new TextEncoder().encode(text ?? '') : decode(base64);
  const format = base64 === undefined ? null : packing(bytes);
  const found = format ? await unpacked(bytes, format) : text ?? (none ? '' : null);
  const lines = found?.replaceAll('\r\n', '\n') ?? null;
  const returns = lines !== null && lines !== found;
  const keeps = lines !== null && (returns ? lines.replaceAll('\n', '\r\n') : lines) === found && !lines.includes('\r');
  return { none, bytes, text: keeps ? lines : null, packed: keeps ? format : null, returns };
}

/// The bytes to store for edited text: packed and with ends of lines as before.
export async function bytesOf(text, { packed, returns }) {
  const bytes = new TextEncoder().encode(returns ? text.replaceAll('\n', '\r\n') : text);
  return packed
    ? new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(new CompressionStream(packed))).arrayBuffer())
    : bytes;
}

const ROW_BYTES = 16;

export function dump(bytes, most) {
  const lines = [];
  for (let from = 0; from < Math.min(bytes.length, most); from += ROW_BYTES) {
    const row = [...bytes.slice(from, from + ROW_BYTES)];
    const digits = row.map((b) => b.toString(16).padStart(2, '0')).join(' ');
    const letters = row.map((b) => (b >= 32 && b < 127 ? String.fromCharCode(b) : '.')).join('');
    lines.push(`${from.toString(16).padStart(8, '0')}  ${digits.padEnd(47)}  ${letters}`);
  }
  return lines.join('\n');
}

const UNITS = ['B', 'KiB', 'MiB'];

export function size(bytes) {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${+(bytes / 1024 ** unit).toPrecision(3)} ${UNITS[unit]}`;
}

export function download(name, parts, type = 'application/octet-stream') {
  const url = URL.createObjectURL(new Blob(parts, { type }));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  // The browser has started the download by then.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
