// Why a request has failed, in the language of the reader.

import { t } from './words.js';

const ABORTED = new Set(['AbortError', 'TimeoutError']);

export function explain(error) {
  if (error instanceof TypeError || ABORTED.has(error.name)) {
    return t('The server does not reply');
  }
  if (error.message === 'Not authorized') {
    return t('Not authorized. Sign in as a user who has all permissions on /.');
  }
  if (error.failure === 'LEADER_NOT_CHANGED') {
    return t('Cannot change the leader: {reason}.', { reason: t(error.values.reason) });
  }
  return t(error.message);
}
