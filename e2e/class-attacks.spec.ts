/** A class plays a challenge on its phones, with the built `parley class`. */
import { type Browser, expect, type Page } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { withClassServer } from './class-server.ts';
import { messages, mistakesOf, node, test } from './helpers.ts';
import { button } from './lecture-helpers.ts';

const server = withClassServer();

async function device(browser: Browser, address: string, isPhone = true) {
  const page = await (isPhone
    ? server.device(browser, 390, 844, { hasTouch: true })
    : server.lecturer(browser));
  await page.goto(address);
  return page;
}

/** Presents a challenge, and returns the projector and the link to its room. */
async function openRoom(browser: Browser, address: string) {
  const projector = await device(browser, address, false);
  await expect(projector.locator('.task-bar')).toBeVisible();
  await projector.keyboard.press('h');
  await button(projector, 'Play by phone').click();
  await button(projector, 'Open a room').click();
  const link = `./join.html#/join/${await projector.locator('.class-code').textContent()}`;
  await projector.keyboard.press('PageDown');
  return { projector, link };
}

/** `2` fires the timer of S2, and `21` delivers its request to S1. */
async function play(phone: Page, keys: string) {
  for (const [from, to] of keys.split(' ')) {
    if (to)
      await messages(phone)
        .and(phone.getByRole('button', { name: `S${from} to S${to}` }))
        .first()
        .press('Enter');
    else {
      await node(phone, `S${from}`).tap();
      await button(phone, 'Fire election timer').tap();
    }
  }
}

const RECEIVED = 'Your attack has reached the lecturer.';

test('three phones attack across a restart of the server, and a clicker plays the most common attack @ci', async ({
  browser,
}) => {
  const { projector, link } = await openRoom(browser, './#/lesson/raft-one-leader/rivals');
  const [a, b, c] = [await device(browser, link), await device(browser, link), await device(browser, link)];
  const [badge, words] = [projector.locator('.class-badge'), projector.locator('.presentation-words')];
  const next = () => projector.keyboard.press('PageDown');
  await expect(badge).toContainText('0 of 3 broke it');
  await expect(projector.locator('.presentation-foot')).toContainText(
    'You decide whose election timer fires',
  );
  await expect(projector.locator('.presentation-off')).toContainText('Show me');
  await expect(a.locator('.task-goal')).toContainText('Get two leaders elected');
  for (const name of ['Explore this moment', 'Show me', 'Skip challenge'])
    await expect(button(a, name)).toHaveCount(0);
  for (let i = 0; i < 5; i++) await button(a, 'Hint').tap();
  await expect(a.locator('.task-hint')).toBeVisible();
  await expect(button(a, 'Make this move')).toHaveCount(0);
  expect(await faultsOf(a)).toEqual([]);

  await play(a, '1 1 3 3 12 12 32 32');
  await expect(a.getByText(RECEIVED)).toBeVisible();
  await expect(a.locator('.task-says')).toContainText('How would you stop this attack?');
  await expect(button(a, 'Try a fix and replay')).toHaveCount(0);
  await expect(badge).toContainText('1 of 3 broke it');

  await play(c, '2 1');
  await c.reload();
  await play(b, '2 3');
  await server.kill();
  await expect(badge).toContainText('Phones offline');
  await play(b, '31 21');
  await expect(b.getByText('You are offline')).toBeVisible();
  await server.start();
  await expect(b.getByText(RECEIVED)).toBeVisible();
  await play(c, '23 13');
  await expect(badge).toContainText('3 of 3 broke it');
  await projector.reload();
  await expect(badge).toContainText('3 of 3 broke it');
  const mistakes = [projector, a, b, c].map(mistakesOf);

  // Both shorter attacks begin at S2, and the author's at S1.
  await expect(projector.locator('.presentation-off')).toContainText('Play the top attack');
  await next();
  await expect(words).toContainText('Move 1 of 4: Fire S2’s election timer.');
  await expect(badge).toContainText('2 of 3 found this');
  await expect(button(a, 'Return to the challenge')).toBeVisible();
  await projector.keyboard.press('PageUp');
  await expect(a.getByText(RECEIVED)).toBeVisible();
  for (const move of [1, 2, 3, 4]) {
    await next();
    await expect(words).toContainText(`Move ${move} of 4`);
  }
  await expect(words).toContainText('both elected in term 1');
  await expect(projector.locator('.presentation-foot')).toContainText(
    /^Why:.*How would you stop this attack/s,
  );
  await next();
  await expect(words).toContainText('This time');
  await next();
  await expect(projector.locator('.ending')).toHaveCount(2);
  await expect(c.locator('.ending')).toHaveCount(2);

  await button(a, 'Return to the challenge').tap();
  await button(a, 'Try a fix and replay').tap();
  await button(a, 'See how it ends').tap();
  await expect(a.getByRole('img', { name: /^Your attack, with the fix/ })).toBeVisible();

  const [presenter] = await Promise.all([projector.waitForEvent('popup'), projector.keyboard.press('s')]);
  const attacks = presenter.getByRole('region', { name: 'The attacks of the class' }).getByRole('listitem');
  await expect(attacks).toHaveText([/2 phones, on screen: Fire S2/, /1 phone: Fire S1/]);
  await button(presenter, 'Room').click();
  await expect(button(presenter, 'Vote to crash')).toHaveCount(0);
  expect(await faultsOf(presenter)).toEqual([]);
  await button(presenter, 'Play attack 2').click();
  await expect(words).toContainText('Move 1 of 6');

  // Nobody has won the second round, so Next shows the solution.
  for (let press = 0; press < 8; press++) await next();
  await expect(badge).toContainText('0 of 3 broke it');
  for (const phone of [a, b, c])
    await expect(phone.locator('.task-goal')).toContainText('both candidates elected anyway');
  await next();
  await expect(words).toContainText('Move 1 of');
  expect(mistakes.flat()).toEqual([]);
});

test('a phone chooses a traitor’s lies, and runs the rounds', async ({ browser }) => {
  const { projector, link } = await openRoom(browser, './#/lesson/generals-camp/traitor');
  const phone = await device(browser, link);
  await node(phone, 'C').tap();
  await button(phone, 'Make it a traitor').tap();
  await phone
    .getByRole('group', { name: /^To L3/ })
    .getByRole('button', { name: 'RETREAT' })
    .tap();
  await button(phone, 'Done').tap();
  await button(phone, 'Run all rounds').tap();
  await expect(phone.getByText(RECEIVED)).toBeVisible();
  await expect(projector.locator('.class-badge')).toContainText('1 of 1 broke it');
});
