/** Makes the video of a lesson or a run in the built page, as a user does. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import * as ui from '../../test/e2e/ui.ts';

const MAKING_MS_MAX = 30 * 60_000;

/** A failover that loses writes. Its video is the README's animation. */
export const FAILOVER_LESSON = {
  version: 4,
  name: 'failover',
  title: 'A failover in Redis Cluster',
  world: {
    server: 'redis-8.8',
    masters: 3,
    replicas: 1,
    config: { 'cluster-node-timeout': '2000' },
  },
  script: ['6 delay replication by 200 ms', '10 kill A'],
  opensAtS: 9.5,
  goal: { event: 'failover.won' },
  steps: [
    {
      text: 'Replicas lag by 200 ms.',
    },
    { moment: { kind: 'fault', subject: 'A', nth: 1 }, text: 'Master A is killed.' },
    { moment: { kind: 'fail', subject: 'A', nth: 1 }, text: 'A majority marks A as FAIL.' },
    {
      moment: { kind: 'recovery', subject: 'A', nth: 1, offsetUs: 1_500_000 },
      text: 'A/1 has taken over. {lostWrites} acknowledged writes are lost.',
    },
  ],
};

export interface MadeVideo {
  readonly bytes: Buffer;
  readonly lengthS: number;
  /** The time until the preview and the length are shown. */
  readonly preparingS: number;
  readonly makingS: number;
}

/** @param page shows the playground */
export async function makeVideo(page: Page, lesson: object, isGif: boolean): Promise<MadeVideo> {
  const dataTransfer = await page.evaluateHandle((text) => {
    const dropped = new DataTransfer();
    dropped.items.add(new File([text], 'lesson.json'));
    return dropped;
  }, JSON.stringify(lesson));
  await page.dispatchEvent('body', 'drop', { dataTransfer });
  await ui.stepTextOf(page).waitFor();
  await ui.moreButton(page).click();
  await page.getByRole('menuitem', { name: 'Share' }).click();
  return makeSharedVideo(page, isGif ? ['GIF'] : []);
}

/**
 * @param page shows the Share dialog
 * @param choices the labels of the buttons to press, such as `30 s`
 */
export async function makeSharedVideo(page: Page, choices: readonly string[]): Promise<MadeVideo> {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Video', exact: true }).click();
  const openedMs = performance.now();
  for (const name of choices) await dialog.getByRole('button', { name, exact: true }).click();
  const length = await dialog.getByText(/ · [\d.]+ s/).textContent({ timeout: MAKING_MS_MAX });
  const startMs = performance.now();
  await dialog.getByRole('button', { name: /^Make the/ }).click();
  const save = dialog.getByRole('button', { name: /^Save as/ });
  await save.waitFor({ timeout: MAKING_MS_MAX });
  const makingS = (performance.now() - startMs) / 1_000;
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  return {
    bytes: readFileSync(await download.path()),
    lengthS: Number(/([\d.]+) s/.exec(length ?? '')?.[1]),
    preparingS: (startMs - openedMs) / 1_000,
    makingS,
  };
}
