/** The Clients panel, and the picture of the load. */
import { expect } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { loadStates, simulate } from './layout/states.ts';
import { inputsIn } from './linkTo.ts';
import * as ui from './ui.ts';

test('three actions overload the cluster, and each change is one input and one Undo', async ({
  page,
}) => {
  await ui.openCluster(page);
  const rate = ui.requestsSlider(ui.trafficOf(page));
  const small = ui.smallServersButton(ui.trafficOf(page));

  await ui.trafficButton(page).press('Enter');
  await expect(ui.trafficOf(page)).toBeFocused();
  await expect(ui.cardOf(page, 'A')).toContainText('CPU');
  await small.click();
  await expect(page.getByTestId('load-legend')).toContainText('Scale model');
  await rate.press('End');
  await ui.play(page);
  await expect(ui.cardOf(page, 'A')).toContainText('overloaded');
  await ui.pause(page);

  await expect(ui.timelineOf(page)).toContainText('p99 latency');
  const { link } = await ui.share(page);
  expect(inputsIn(link).map(({ input }) => input.type)).toEqual(['servers.size', 'workload.set']);
  await ui.undoButton(page).click();
  await expect(rate).toHaveAttribute('aria-valuetext', '300/s');
  await expect(small).toHaveAttribute('aria-pressed', 'true');

  // The second change is made before the worker can confirm the first, and must keep it.
  const choices = ui.buttonOf(ui.trafficOf(page), /^(Hot key|Both)$/);
  await choices.evaluateAll((all: HTMLElement[]) => all.forEach((one) => one.click()));
  await expect(choices.last()).toHaveAttribute('aria-pressed', 'true');
  await expect(choices.first()).toHaveAttribute('aria-pressed', 'true');

  await small.press('Escape');
  await expect(ui.trafficButton(page)).toBeFocused();
  await ui.chooseSubject(page, 'Show replication and failover');
  await expect(ui.cardOf(page, 'A')).not.toContainText('CPU');
});

test('evicted keys are counted beside lost writes, and axe finds nothing @costly', async ({
  page,
}) => {
  const [state] = loadStates()
    .filter(({ name }) => name === 'evicting')
    .map(simulate);
  await ui.openPage(page, state?.link);
  await ui.trafficButton(page).click();
  await ui.trafficOf(page).getByText('Values, expiry').click();

  await expect(ui.ledgerOf(page)).toHaveText(/No writes lost .* keys evicted/);
  await expect(ui.ledgerOf(page)).toHaveAttribute('data-tone', 'neutral');
  await expect(ui.cardOf(page, 'A')).toContainText(/keys evicted/);
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});
