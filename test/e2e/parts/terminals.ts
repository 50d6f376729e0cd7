/** The workbench: redis-cli, the terminals of a lab, and its steps. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import { byExactName, byRole, bySelector, byTestId, regionOf } from './controls.ts';
import { clockOf, speedButton, speedUp } from './playback.ts';
import { openTab } from './tabs.ts';

export const consoleButton = byExactName('button', 'redis-cli');
export const consoleLine = bySelector('#console-input');
export const replies = byRole('log', 'Replies');
export const endpointField = byRole('combobox', 'Endpoint');
export const allCommandsButton = byRole('button', 'All commands');
export const filesButton = byExactName('button', t('files.title'));
export const stepsOf = byTestId('steps');
export const runStepButton = byExactName('button', t('steps.run'));

/** Types a line into redis-cli. */
export async function type(page: Page, line: string): Promise<void> {
  await consoleLine(page).fill(line);
  await consoleLine(page).press('Enter');
}

export const TRANSCRIPTS = new URL('../../simulator/lab/transcripts/', import.meta.url);

interface Step {
  readonly terminal: number;
  readonly type: string;
  readonly waitS: number;
  readonly expect: string;
}

export function terminalOf(page: Page, number = 1): Locator {
  return regionOf(page, `Terminal ${number}`);
}

export async function openLab(page: Page): Promise<Locator> {
  await page.goto('./#lab');
  await expect(terminalOf(page).getByRole('textbox')).toBeFocused();
  // The field has the focus before the worker has opened the run.
  await expect(page.getByText('No server is running in this lab yet').first()).toBeAttached();
  await expect.poll(() => clockOf(page), { intervals: [100] }).toBeGreaterThan(0);
  return terminalOf(page);
}

/** Opens the lab at 10×. A key that is held while the page loads would be typed into a focused terminal. */
export async function openFastLab(page: Page): Promise<Locator> {
  const terminal = await openLab(page);
  await terminal.getByRole('textbox').blur();
  await speedUp(page);
  await expect(speedButton(page)).toHaveAccessibleName(/10×/);
  await terminal.getByRole('textbox').focus();
  return terminal;
}

export async function enter(terminal: Locator, text: string): Promise<void> {
  await terminal.getByRole('textbox').fill(text);
  await terminal.getByRole('textbox').press('Enter');
}

export async function outputOf(terminal: Locator): Promise<string> {
  return (await terminal.getByRole('log').locator('[data-output]').allTextContents()).join('');
}

export function expectOutput(terminal: Locator, text: RegExp): Promise<void> {
  return expect.poll(() => outputOf(terminal), { intervals: [100] }).toMatch(text);
}

/** Types each step, and matches what its terminal has printed since that terminal's previous step. */
export async function playTranscript(page: Page, file: string): Promise<void> {
  const steps: readonly Step[] = JSON.parse(readFileSync(new URL(file, TRANSCRIPTS), 'utf8')).steps;
  await openFastLab(page);
  const seen = [''];
  for (const step of steps) {
    for (; seen.length < step.terminal; seen.push(''))
      await page.getByRole('button', { name: 'New terminal' }).click();
    const terminal = terminalOf(page, step.terminal);
    if (await terminal.isHidden()) await openTab(page, `Terminal ${step.terminal}`);
    if (step.type === '\x03') await terminal.getByRole('textbox').press('Control+c');
    else if (step.type !== '') await enter(terminal, step.type);
    const untilS = (await clockOf(page)) + step.waitS;
    await expect.poll(() => clockOf(page), { intervals: [100] }).toBeGreaterThan(untilS);
    const before = seen[step.terminal - 1] ?? '';
    const readNew = async (): Promise<string> => {
      const output = (seen[step.terminal - 1] = await outputOf(terminal));
      // `watch` replaces its screen, so the earlier text may be gone.
      return output.startsWith(before) ? output.slice(before.length) : output;
    };
    await expect.poll(readNew, step.type).toMatch(new RegExp(step.expect));
  }
}

export async function expectReply(page: Page, line: string, reply: string | RegExp): Promise<void> {
  await type(page, line);
  await expect(replies(page)).toContainText(reply);
}
