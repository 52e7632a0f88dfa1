// Signing in and out. Znodes are read and changed as this user.

import { html } from './lib/lit-html.js';
import { checkUser, signedInAs, signIn } from './api.js';
import { explain } from './failures.js';
import { t } from './words.js';

/// A function, since the visitor may choose another language afterwards.
let outcome = () => '';

async function submit(event, draw, refresh) {
  event.preventDefault();
  const form = event.target;
  const panel = form.closest('details');
  const given = new FormData(form);
  const [user, password] = [given.get('user'), given.get('password')];
  outcome = () => '';
  try {
    // Signing in first would let a refresh remove the form, with what was typed.
    const { known } = await checkUser(user, password);
    signIn(user, password);
    if (known === 'unknown') {
      outcome = () => t('Signed in, but no znode names this user with this password in its ACL.');
    }
  } catch (e) {
    outcome = () => explain(e);
  }
  draw();
  if (signedInAs()) {
    panel.open = Boolean(outcome());
    // The form, which had the focus, has gone.
    panel.querySelector('summary').focus();
  }
  refresh();
}

function leave(event, draw, refresh) {
  signIn('', '');
  outcome = () => '';
  const panel = event.target.closest('details');
  panel.open = false;
  draw();
  panel.querySelector('summary').focus();
  refresh();
}

function closeOnEscape(event) {
  if (event.key === 'Escape') {
    event.currentTarget.open = false;
    event.currentTarget.querySelector('summary').focus();
  }
}

/// @param refresh asks for everything again, as another user may see other znodes
export const signing = (draw, refresh) => html`
  <details class="sign" @keydown=${closeOnEscape}>
    <summary>${signedInAs() ? t('Signed in as {user}', { user: signedInAs() }) : t('Sign in')}</summary>
    <div class="panel">
      ${signedInAs() ? html`
        <button @click=${(event) => leave(event, draw, refresh)}>${t('Sign out')}</button>` : html`
        <form @submit=${(event) => submit(event, draw, refresh)}>
          <label>${t('user')} <input name="user" required autocomplete="username"></label>
          <label>${t('password')} <input name="password" type="password" autocomplete="current-password"></label>
          <button>${t('Sign in')}</button>
        </form>`}
      <p class=${signedInAs() ? 'hint' : 'wrong'} role="status">${outcome()}</p>
      <p class="hint">${t('For znodes with an ACL: the user and password of addauth digest, or of SASL.')}</p>
      <p class="hint">${t('To see sessions and logins, and to operate the ensemble:')}
        <a href="./?token=${location.hash}">${t('Enter the token')}</a></p>
    </div>
  </details>`;
