/** Tests importing deployment descriptions as they appear in tickets and repositories. */
import { expect } from '@playwright/test';
import { clusterNodesText } from '../../tools/benchmarks/clusterNodesText.ts';
import { cardOf, dropAll, dropFile, openCluster, paste, replies, type } from './controls.ts';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { like, t } from './strings.ts';

test.use(WITH_CONSOLE);

const LOG = '9:X 02 Jan 2024 10:00:00.100 #';

test('texts of one deployment are dropped and pasted, and each is understood or named', async ({
  page,
}) => {
  await openCluster(page);
  const form = page.getByRole('dialog', { name: 'New deployment' });
  await test.step('two files at once hold both', async () => {
    await dropAll(page, [
      ['redis.conf', 'min-replicas-to-write 1\n'],
      ['sentinel.conf', 'sentinel monitor orders 10.4.0.1 6379 2\n'],
    ]);
    await expect(
      form.getByText(`${t('setup.confTaken', { count: 1 })} min-replicas-to-write 1`),
    ).toBeVisible();
    await expect(form.getByText('10.4.0.1:6379 is A')).toBeVisible();
  });
  await test.step('a log that is pasted later explains why a failover was aborted', async () => {
    await paste(page, `${LOG} -failover-abort-not-elected master orders 10.4.0.1 6379`);
    await expect(form.getByText(like('texts.abortNotElected', { name: 'orders' }))).toBeVisible();
    await page.keyboard.press('Escape');
  });
  await test.step('markup in a text stays text', async () => {
    await paste(
      page,
      '1) 1) (integer) 1\n   2) (integer) 9\n   3) (integer) 3000000\n   4) 1) "<b>x</b>"',
    );
    await expect(form.getByText('3000 ms: <b>x</b>')).toBeVisible();
    await page.keyboard.press('Escape');
  });
  await test.step('a cluster opens from a quoted mail', async () => {
    const nodes = ['a', 'b'].map(
      (letter, at) =>
        `> ${letter.repeat(40)} 10.4.0.${at + 1}:6379@16379 master - 0 0 ${at + 1} connected ${at * 8192}-${at * 8192 + 8191}`,
    );
    await dropFile(page, `On Monday the operator wrote:\n${nodes.join('\n')}\n`);
    await expect(page.locator('[data-node]')).toHaveCount(2);
  });
});

test('files with one name all count, and a later import names them and can leave them out', async ({
  page,
}) => {
  await openCluster(page);
  const form = page.getByRole('dialog', { name: 'New deployment' });
  const imported = form.getByRole('region', { name: t('setup.importedTitle') });
  const inherited = form.getByRole('region', { name: t('setup.inheritedTitle') });
  const monitor = 'sentinel monitor orders 127.0.0.1 6379 2';
  await dropAll(
    page,
    [5_000, 5_001, 5_002].map((port) => ['sentinel.conf', `port ${port}\n${monitor}\n`]),
  );
  await expect(imported).toContainText('127.0.0.1:6379 is A');
  await expect(inherited).toBeHidden();
  await form.getByRole('button', { name: t('setup.start'), exact: true }).click();
  await expect(cardOf(page, 'S3')).toBeVisible();
  await expect(page.getByRole('combobox', { name: t('console.endpoint') })).toContainText(
    /:5000.*:5001.*:5002/,
  );

  await dropAll(page, [
    ['primary.conf', 'port 6379\nrequirepass secret\n'],
    ['replica.conf', 'port 6380\nreplicaof 127.0.0.1 6379\nmasterauth secret\n'],
  ]);
  await expect(inherited).toContainText('#3/sentinel.conf');
  await inherited.getByRole('button', { name: t('setup.inheritedRemove') }).click();
  await expect(imported).not.toContainText('S1');
  await form.getByRole('button', { name: t('setup.start'), exact: true }).click();
  await expect(cardOf(page, 'S3')).toBeHidden();

  await expect(replies(page)).toContainText(t('console.loggedIn'));
  await type(page, 'RESET');
  await type(page, 'GET foo');
  await expect(replies(page)).toContainText('NOAUTH');
});

test('one of two imported deployments is chosen, and a broken file is refused', async ({
  page,
}) => {
  await openCluster(page);
  const form = page.getByRole('dialog', { name: 'New deployment' });
  const imported = form.getByRole('region', { name: t('setup.importedTitle') });
  const choice = form.getByRole('combobox', {
    name: t('setup.importedChoice', { deployments: 2 }),
  });
  await test.step('the form shows only the chosen deployment', async () => {
    const compose = 'services:\n  orders: { image: redis }\n  carts: { image: redis }\n';
    await dropAll(page, [['compose.yml', compose]]);
    await expect(choice.getByRole('option')).toHaveText(['orders', 'carts']);
    await expect(imported).toContainText('orders:6379');
    await choice.selectOption('carts');
    await expect(imported).toContainText('carts:6379');
    await expect(imported).not.toContainText('orders:6379');
  });
  await test.step('a syntax error is reported with its line, and no deployment is shown', async () => {
    await dropAll(page, [['values.yaml', 'sentinel:\n  enabled: true\n\tquorum: 2\n']]);
    await expect(
      form.getByText(like('texts.refuseSyntax', { file: 'values.yaml', line: 3 })),
    ).toBeVisible();
    await expect(imported).toBeHidden();
    await expect(choice).toBeHidden();
  });
});

test('a pasted cluster above 200 nodes gets a warning and a fix without simulations', async ({
  page,
}) => {
  await openCluster(page);
  await paste(
    page,
    clusterNodesText(101, (node) => `10.0.0.${node === 101 ? 1 : node + 1}`),
  );

  await page.getByRole('button', { name: t('safety.all') }).click();

  await expect(page.getByText(t('safety.byCount'))).toBeVisible();
  await expect(page.getByText(t('safety.move', { count: 1, nodes: 'A/1' }))).toBeVisible();
});
