// What has happened if a request failed, and what to do.

import { RequestError } from '../api.js';
import { toLine } from '../escapes.js';
import { translated } from '../inputs.js';
import { t } from '../words.js';
import { draw, say } from './state.js';

const UNREACHABLE = 'This server has no contact with a quorum. The page Overview shows which servers are missing.';
const UNANSWERED = 'The server has not replied to the console. If you have asked for a change, check whether it was made.';

const SENTENCES = {
  NO_NODE: '{path} does not exist.',
  NO_AUTH: 'The ACL does not allow this on {path}. Sign in as a user who may do it.',
  AUTH_FAILED: 'The server rejects this user. Sign in again.',
  BAD_VERSION: 'Not done: somebody else has changed {path} meanwhile.',
  RECREATED: 'Not done: {path} was deleted and created again meanwhile.',
  ADDED: '{added} was created after the znodes were counted, so {path} is not deleted. Check the new number.',
  BAD_ARGUMENTS: 'The server rejects this request. It may concern a system znode, or the servers may be at their memory limit.',
  NODE_EXISTS: '{path} exists already. Choose another name.',
  NOT_EMPTY: '{path} has got children meanwhile.',
  NO_CHILDREN_FOR_EPHEMERALS: 'The parent of {path} is ephemeral and cannot have children.',
  INVALID_ACL: 'The server rejects this ACL. Each entry needs a scheme that the server knows and a valid id.',
  QUOTA_EXCEEDED: 'This would exceed the quota of {path}.',
  UNIMPLEMENTED: 'This server does not support this. Znodes with a TTL need extendedTypesEnabled=true.',
  NOT_READ_ONLY: UNREACHABLE,
  NO_QUORUM: UNREACHABLE,
  CONNECTION_LOSS: UNANSWERED,
  REQUEST_TIMEOUT: UNANSWERED,
  SESSION_EXPIRED: UNANSWERED,
  TOO_MANY: '{path} has {count} znodes below it; the console handles up to {limit} at once. Use quorate shell.',
  TOO_LARGE: '{path} and the znodes below it have more than {limit} bytes. Use quorate shell.',
  FILE_TOO_LARGE: 'Nothing was imported: the file has more than {limit} {unit}. Use quorate shell import FILE, which has no such limit.',
  BUSY: 'The console is busy with another import, export, copy or deletion. Try again later.',
  TOO_LARGE_TO_MOVE: '{path} and the znodes below it are too large to be moved at once. Copy them, then delete {path}.',
  INTO_ITSELF: '{to} is {path} itself or below it. Choose another path.',
  SYSTEM: '{path} cannot be deleted.',
  EPHEMERAL: '{path} is ephemeral and cannot be copied or moved.',
  HIDDEN_ACL: 'The ACL of {path} is only shown to users who can change it. Sign in as one.',
  DATA_TOO_LARGE: 'The data are too large for a znode; the limit is {limit} bytes (jute.maxbuffer).',
  PARTLY: 'Only {count} of {total} znodes are done. The next one failed: {reason}',
};

/// The translation of `text` with the values in place of `{name}`.
export const tell = (text, values) => t(text).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);

/// Sentences about what these replies have left out or could not keep; empty if there is nothing.
export function omissions(replies) {
  const count = replies.reduce((sum, { omitted = 0 }) => sum + omitted, 0);
  const paths = replies.flatMap(({ omittedPaths = [] }) => omittedPaths).map((path) => toLine(path)).join(', ');
  return [
    ...replies.flatMap(({ notKept = [] }) => notKept).map(translated),
    ...(count ? [tell('Incomplete, for lack of permissions. Znodes left out: {count}, such as {paths}', { count, paths })] : []),
  ].map((sentence) => ` ${sentence}`).join('');
}

export function explain(error) {
  if (!(error instanceof RequestError)) {
    return error instanceof TypeError ? t('The server does not reply') : error.message;
  }
  const { cause, reason, unit = '' } = error.values;
  return SENTENCES[error.failure]
    ? tell(SENTENCES[error.failure], {
      ...error.values, unit: t(unit), reason: SENTENCES[cause?.failure] ? tell(SENTENCES[cause.failure], cause) : reason })
    : translated(error.message);
}

const saving = new Set();

export const isSaving = (path) => saving.has(path);

/// Like `act`, but does nothing while the znode is being saved: the second click of a double click would meet the
/// first one's change as a conflict.
export async function actOnce(path, work) {
  if (!saving.has(path)) {
    saving.add(path);
    await act(path, work);
    saving.delete(path);
    draw();
  }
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
