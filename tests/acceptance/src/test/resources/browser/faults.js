'use strict';

// Watches the console of a follower while the other servers are killed one by one, and then the follower is suspended.

async function visitFaults(page, { port, pids, picture }) {
  const state = await page.evaluate(async () => (await fetch('api/ensemble')).json());
  const [own, other] = [1, 2, 3].filter((server) => server !== state.leader);
  await page.goto(`http://127.0.0.1:${port + own - 1}/console/`);
  await page.locator('tr.leading').waitFor();

  process.kill(pids[state.leader - 1], 'SIGKILL');
  await page.getByText(`Server ${state.leader}, the leader until then, went away.`).waitFor();
  await page.getByText(/had to wait for/).first().waitFor();
  await page.locator('tr.gone').getByText(/^no reply for/).waitFor();
  await page.locator('.conditions [data-kind=no_spare_voter]').getByText('What to do:').waitFor();
  await page.locator('.verdict:not(.well)').getByText(`No reply from server ${state.leader}.`).waitFor();
  await page.getByText(`Samples of server ${state.leader} are missing.`).waitFor();
  await picture('leader-gone');

  process.kill(pids[other - 1], 'SIGKILL');
  await page.getByText('No quorum: 1 of 3 voting servers reply, 2 are needed.').waitFor();
  await page.getByText('Clients that accept a read-only server can read.').waitFor();
  await page.locator('tr.gone').nth(1).waitFor();
  await page.getByRole('heading', { name: 'Serving reads only' }).waitFor();
  await page.locator('#chart-requests .outage').first().waitFor({ state: 'attached' });
  await picture('no-quorum');
  for (const [name, text] of [['Sessions', /sessions in the ensemble/], ['Znodes', /^zookeeper$/], ['Latencies', /Busy paths/], ['Backups', /snapshot\.0/]]) {
    await page.getByRole('link', { name }).click();
    await page.getByText(text).first().waitFor();
    await page.getByText('No quorum:').waitFor();
  }

  process.kill(pids[own - 1], 'SIGSTOP');
  try {
    await page.getByText('This server does not reply.').waitFor();
    await page.locator('main.old').waitFor();
    await picture('silent');
  } finally {
    process.kill(pids[own - 1], 'SIGCONT');
  }
  await page.locator('main:not(.old)').waitFor();
}

module.exports = { visitFaults };
