/** Helpers that drive the built page for the measurements. */
import type { Page } from '@playwright/test';
import * as ui from '../../test/e2e/ui.ts';
import { spreadOf } from './results.ts';

/**
 * A JavaScript expression, evaluated in the page, that returns the run's clock in seconds. It
 * parses `h:mm:ss.s` or a shorter form.
 */
export const SECONDS = `(document.querySelector('[data-testid="clock"]')?.textContent ?? '').trim().split(':')
  .reduce((sum, part) => sum * 60 + Number.parseFloat(part), 0)`;

/**
 * A JavaScript expression, evaluated in the page, that is true once all phases of the failover on
 * the timeline have ended.
 */
export const IS_FAILOVER_OVER = `(document.querySelector('[data-phase]') !== null &&
  document.querySelector('[data-phase]:not([data-state="done"], [data-state="skipped"])') === null)`;

/** A JavaScript expression, evaluated in the page, that is true once it has fetched its lazy parts. */
export const HAS_PREFETCHED = `performance.getEntriesByName('prefetched').length > 0`;

export async function waitForClock(page: Page, seconds: number): Promise<void> {
  await waitUntil(page, `${SECONDS} > ${seconds}`);
}

/** Waits until an expression, evaluated in the page, is true. */
export async function waitUntil(page: Page, expression: string): Promise<void> {
  while (!(await page.evaluate(expression))) await page.waitForTimeout(50);
}

/** Returns the ms between animation frames until an expression, evaluated in the page, is true. */
export function frameTimesUntil(page: Page, expression: string): Promise<number[]> {
  return page.evaluate(`new Promise((done) => {
    const times = [];
    let last;
    const tick = (now) => {
      if (last !== undefined) times.push(now - last);
      last = now;
      if (${expression}) done(times);
      else requestAnimationFrame(tick);
    };
    requestAnimationFrame(tick);
  })`);
}

/** Opens the setup form and fills in masters with one replica each. The caller starts the run. */
export async function fillSetup(page: Page, masters: number) {
  await ui.command(page, 'New deployment…');
  const form = ui.dialogOf(page).filter({ has: ui.replicasField(page) });
  await ui.mastersField(form).fill(String(masters));
  await ui.replicasField(form).fill('1');
  return form;
}

/** Kills a node that the "Kill a node" menu lists. */
export async function killNode(page: Page, name: string): Promise<void> {
  await ui.killMenuButton(page).click();
  await page.getByRole('menuitem', { name: new RegExp(`^Kill ${name}(?![A-Z/])`) }).click();
}

/**
 * Shows the whole run on the failover timeline and focuses its cursor, so that Shift+ArrowLeft
 * rewinds by a tenth of the run.
 */
export async function focusTimeCursor(page: Page): Promise<void> {
  await ui.showWholeRun(page);
  await ui.cursorOf(page).focus();
}

export function clockOf(page: Page): Promise<number> {
  return page.evaluate(SECONDS);
}

export async function playUntil(page: Page, expression: string): Promise<object> {
  const fromS = await clockOf(page);
  const startMs = performance.now();
  const frames = await frameTimesUntil(page, expression);
  const simulatedS = (await clockOf(page)) - fromS;
  const realS = (performance.now() - startMs) / 1_000;
  return {
    realS: Number(realS.toFixed(1)),
    simulatedS: Number(simulatedS.toFixed(1)),
    speed: Number((simulatedS / realS).toFixed(2)),
    ...spreadOf(frames),
  };
}

const WARM_UP_S = 5;

/** Sends small servers the highest rate of requests, or the rate that many stops below it. */
export async function startTraffic(page: Page, stopsBack = 0): Promise<void> {
  await ui.trafficButton(page).click();
  await ui.smallServersButton(page).click();
  await ui.requestsSlider(page).press('End');
  for (let stop = 0; stop < stopsBack; stop++) await page.keyboard.press('ArrowLeft');
  await waitForClock(page, (await clockOf(page)) + WARM_UP_S);
}
