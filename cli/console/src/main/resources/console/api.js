// Requests to the server. User and password are kept in memory only, until the page is closed.

let credentials = '';
let signings = 0;

export function signIn(user, password) {
  credentials = user ? `${user}:${password}` : '';
  signings++;
}

export const signedInAs = () => credentials.split(':')[0];

/// Another number after each sign-in: what was read before may no longer be shown.
export const visitor = () => signings;

// Session ids and zxids have 64 bits, numbers in JavaScript 53: long ones are parsed as text. Strings stay as they are.
const LONG_NUMBERS = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d{15,}(?![\d.eE])/g;
const parse = (text) => JSON.parse(text.replace(LONG_NUMBERS, (found) => (found[0] === '"' ? found : `"${found}"`)));

/// A server that hangs must not keep a page waiting. Changes and downloads may take as long as they need.
const PATIENCE_MILLIS = 10_000;

function send(url, options) {
  const headers = { ...options.headers };
  if (credentials) {
    // Headers cannot contain all characters that a password can.
    headers.authorization ??= `digest ${encodeURIComponent(credentials)}`;
  }
  const signal = options.method || options.isDownload ? undefined : AbortSignal.timeout(PATIENCE_MILLIS);
  return fetch(url, { signal, ...options, headers });
}

/// What the server has replied instead of a result. `failure` names the reason, `values` what the sentence is about.
export class RequestError extends Error {
  constructor(status, answer) {
    super(answer.error || `HTTP ${status}`);
    this.status = status;
    this.failure = answer.failure || '';
    this.values = answer;
  }
}

async function read(response, parser = parse) {
  const text = await response.text();
  const answer = text && response.headers.get('content-type')?.includes('json') ? parser(text) : text;
  if (!response.ok || answer.error) {
    throw new RequestError(response.status, answer);
  }
  return answer;
}

const ask = async (url, options = {}) => read(await send(url, options));

const query = (parameters) => new URLSearchParams(parameters).toString();

const own = async (name, parameters, options) =>
  read(await send(`api/${name}?${query(parameters)}`, options), JSON.parse);

/// Requests that only the console uses.
export const get = (name, parameters = {}) => own(name, parameters, {});

/// What the server knows of this user and password. Does not sign in.
export const checkUser = (user, password) =>
  own('visitor', {}, { headers: { authorization: `digest ${encodeURIComponent(`${user}:${password}`)}` } });

/// Like `get`, for a reply that may take long.
export const getLarge = (name, parameters) => own(name, parameters, { isDownload: true });

/// The same with a body, and all changes.
export const request = (method, name, parameters = {}, body = '') =>
  own(name, parameters, { method, body, headers: { 'x-quorate-console': '1' } });

/// ZooKeeper's admin commands, and the metrics for Prometheus.
export const command = (name) => ask(`../commands/${name}`);
export const metrics = () => ask('../metrics');

/// The state of the server as a file.
export async function snapshot() {
  const response = await send('../commands/snapshot', { isDownload: true });
  if (!response.ok) {
    await read(response);
  }
  const [, name] = /filename="([^"]+)"/.exec(response.headers.get('content-disposition'));
  return { name, content: await response.blob() };
}

export const hex = (decimal) => '0x' + BigInt.asUintN(64, BigInt(decimal)).toString(16);
