// Why a request has failed, in the language of the reader.

import { translated } from './inputs.js';
import { t } from './words.js';

const ABORTED = new Set(['AbortError', 'TimeoutError']);

export function explain(error) {
  if (error instanceof TypeError || ABORTED.has(error.name)) {
    return t('The server does not reply');
  }
  // The advice of the HTTP commands is for scripts.
  if (error.values?.command && /^(Not auth|Auth info)/.test(error.message)) {
    return error.message.includes('token is not enough')
      ? t('Not authorized. Sign in as a user who has all permissions on /.')
      : t("Not authorized. Open Sign in, and enter the token from the server's file admin.token. Or sign in as the super user, or as a user whom the ACL of / names with all permissions.");
  }
  if (error.failure === 'LEADER_NOT_CHANGED') {
    return t('Cannot change the leader: {reason}.', { reason: t(error.values.reason) });
  }
  if (error.failure === 'NOT_WAITING') {
    return t('Server {server} does not wait for this command.', error.values);
  }
  if (error.failure === 'REJOIN_ELSEWHERE') {
    return t('This console cannot act for server {server}. Run quorate rejoin {server}.', error.values);
  }
  return translated(error.message);
}
