// What has happened if a request failed, and what to do.

import { RequestError } from '../api.js';
import { toLine } from '../escapes.js';
import { t } from '../words.js';
import { say } from './state.js';

const UNREACHABLE = 'This server has no contact with a quorum. The page Overview shows which servers are missing.';

const SENTENCES = {
  NO_NODE: '{path} does not exist. Somebody may have deleted it.',
  NO_AUTH: 'The ACL does not allow this on {path}. Sign in as a user who may do it.',
  AUTH_FAILED: 'The server rejects this user. Sign in again.',
  BAD_VERSION: 'Not done: somebody else has changed {path} meanwhile.',
  NODE_EXISTS: '{path} exists already. Choose another name.',
  NOT_EMPTY: '{path} has children now. Delete it again to see how many.',
  NO_CHILDREN_FOR_EPHEMERALS: 'The parent of {path} is ephemeral and cannot have children.',
  INVALID_ACL: 'The server rejects this ACL. Each entry needs a scheme that the server knows and a valid id.',
  QUOTA_EXCEEDED: 'This would exceed the quota of {path}.',
  UNIMPLEMENTED: 'This server does not support this. Znodes with a TTL need extendedTypesEnabled=true.',
  NOT_READ_ONLY: UNREACHABLE,
  NO_QUORUM: UNREACHABLE,
  CONNECTION_LOSS: UNREACHABLE,
  REQUEST_TIMEOUT: UNREACHABLE,
  SESSION_EXPIRED: UNREACHABLE,
  TOO_MANY: '{path} has {count} znodes below it; the console handles up to {limit} at once. Use quorate shell.',
  TOO_LARGE: '{path} and the znodes below it have more than {limit} bytes. Use quorate shell.',
  FILE_TOO_LARGE: 'Nothing was imported: the file has more than {limit} {unit}. Use quorate shell import FILE, which has no such limit.',
  BUSY: 'The console is busy with another import, export, copy or deletion. Try again later.',
  TOO_LARGE_TO_MOVE: '{path} and the znodes below it are too large to be moved at once. Copy them, then delete {path}.',
  INTO_ITSELF: '{to} is {path} itself or below it. Choose another path.',
  SYSTEM: '{path} cannot be deleted.',
  EPHEMERAL: '{path} is ephemeral and cannot be copied.',
  HIDDEN_ACL: 'The ACL of {path} is only shown to users who can change it. Sign in as one.',
  DATA_TOO_LARGE: 'The data are too large for a znode; the limit is {limit} bytes (jute.maxbuffer).',
  PARTLY: 'Only {count} of {total} znodes are done. The next one failed: {reason}',
};

/// The translation of `text` with the values in place of `{name}`.
export const tell = (text, values) => t(text).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);

/// A sentence about the znodes that these replies have left out; empty if there are none.
export function omissions(replies) {
  const count = replies.reduce((sum, { omitted = 0 }) => sum + omitted, 0);
  const paths = replies.flatMap(({ omittedPaths = [] }) => omittedPaths).map((path) => toLine(path)).join(', ');
  return count ? ` ${tell('Incomplete, for lack of permissions. Znodes left out: {count}, such as {paths}', { count, paths })}` : '';
}

export function explain(error) {
  if (!(error instanceof RequestError)) {
    return error instanceof TypeError ? t('The server does not reply') : error.message;
  }
  return SENTENCES[error.failure]
    ? tell(SENTENCES[error.failure], { ...error.values, unit: t(error.values.unit ?? '') })
    : t(error.message);
}

/// Runs an action and shows its outcome.
///
/// @param work returns a sentence, or nothing if it was cancelled
export async function act(path, work) {
  try {
    const done = await work();
    if (done) {
      say(done, done.path ?? path);
    }
  } catch (e) {
    say(explain(e), path, true);
  }
}
