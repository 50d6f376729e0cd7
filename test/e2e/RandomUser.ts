/** A user who takes random actions in the page, and remembers what each history entry showed. */
import { expect, type Page } from '@playwright/test';
import { SERVER_LABELS } from '../../src/model/protocol/servers/serverNames.ts';
import { screenOf, type Seen, type SeenRun } from './screenOf.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

/** A run, a lesson or an overlay. Several history entries can lead to the same one. */
interface Place {
  seen: Seen;
  /** The number of branches that the run has. */
  branches: number;
  /** The place that an overlay hides. */
  readonly under: Place | null;
}

type Action = readonly [name: string, act: () => Promise<unknown>];

/** The nodes' labels can follow the clock by up to 400 ms. */
const STABLE_MS = 500;
const LESSONS = ['takeover', 'takeover/3', 'one-server', 'cut-off/2'];

export class RandomUser {
  readonly log: string[] = [];
  private readonly page: Page;
  private readonly random: () => number;
  /** The places by the key of their history entry. */
  private readonly places = new Map<string, Place>();
  private place: Place = { seen: { view: 'busy', text: '' }, branches: 1, under: null };

  constructor(page: Page, random: () => number) {
    this.page = page;
    this.random = random;
  }

  get seen(): Seen {
    return this.place.seen;
  }

  /** Waits until a new place is shown, which must have a history entry of its own. */
  async arrive(view: Seen['view'], under: Place | null = null): Promise<void> {
    await expect.poll(async () => this.places.has(await this.entryKey())).toBe(false);
    this.place = { seen: await this.look(view), branches: 1, under };
    this.places.set(await this.entryKey(), this.place);
  }

  async act(): Promise<void> {
    const { seen } = this;
    const own = seen.view === 'run' ? this.inRun(seen) : this.inOtherView(seen);
    const [name, act] = this.pick([...(await this.inBrowser()), ...own]);
    this.log.push(name);
    await act();
  }

  private async inBrowser(): Promise<readonly Action[]> {
    const { page } = this;
    const can = await page.evaluate(() => [navigation.canGoBack, navigation.canGoForward]);
    const back: Action = ['Back', () => page.goBack().then(() => this.expectEntry())];
    const forward: Action = ['Forward', () => page.goForward().then(() => this.expectEntry())];
    return [
      ['reload', () => page.reload().then(() => this.expectEntry())],
      ...(can[0] ? [back, back, back] : []),
      ...(can[1] ? [forward, forward] : []),
    ];
  }

  private inRun(run: SeenRun): readonly Action[] {
    const { page, place } = this;
    const node = this.pick(run.nodes);
    const server = this.pick(Object.values(SERVER_LABELS).filter((one) => one !== run.server));
    const lesson = this.pick(LESSONS);
    const fault = run.killed.includes(node) ? 'restart' : 'kill';
    const faultDuringSwitch: Action = [
      `switch to ${server}, then ${fault} ${node}`,
      () => this.switchServer(server, node),
    ];
    return [
      [`${fault} ${node}`, () => this.toggleNode(node, run).then(() => this.noteFault(run))],
      ['play', () => this.playOn().then(() => ui.pause(page).then(() => this.update()))],
      ['rewind', () => this.rewind()],
      [`rewind, then kill or restart ${node}`, () => this.branchOff(node)],
      [`switch to ${server}`, () => this.switchServer(server, null)],
      // After a rewind, the recorded faults that follow could hide whether this one took place.
      ...(run.isRewound ? [] : [faultDuringSwitch]),
      ['open Compare', () => this.open(t('topbar.compare'), 'compare')],
      ['open Many runs', () => this.open(t('runs.title'), 'manyRuns')],
      [`open #${lesson}`, () => this.openLesson(lesson)],
      ...(place.branches > 1 ? [['switch the branch', () => this.switchBranch()] as const] : []),
    ];
  }

  private inOtherView({ view }: Seen): readonly Action[] {
    const close: Action = [`close ${view}`, () => this.closeOverlay()];
    if (view !== 'lesson') return [close, close, close];
    return [
      ['open Many runs', () => this.open(t('runs.title'), 'manyRuns')],
      ['open a scenario', () => this.openScenario()],
      ['leave the lesson', () => this.leaveLesson()],
      ['go to the previous step', () => this.stepBack()],
    ];
  }

  /** Checks that the page shows what the user last saw in this history entry. */
  private async expectEntry(): Promise<void> {
    const place = this.places.get(await this.entryKey());
    if (place === undefined) throw new Error('The page added a history entry by itself.');
    this.place = place;
    await this.expectPlace();
  }

  private async expectPlace(): Promise<void> {
    await expect.poll(() => screenOf(this.page)).toEqual(this.seen);
    if (this.place.branches === 1) return;
    const items = await this.openBranchMenu();
    await expect(items).toHaveCount(this.place.branches);
    await this.page.keyboard.press('Escape');
    await expect(items).toHaveCount(0);
  }

  private async toggleNode(node: string, { killed }: SeenRun): Promise<void> {
    await this.select(node);
    await this.page.keyboard.press(killed.includes(node) ? 'r' : 'k');
    await this.expectKilled(node, !killed.includes(node));
  }

  private async select(node: string): Promise<void> {
    await ui.nodeOf(this.page, node).press('Enter');
    await expect(ui.nodeOf(this.page, node)).toHaveAttribute('aria-pressed', 'true');
  }

  private async expectKilled(node: string, isKilled: boolean): Promise<void> {
    const button = expect(ui.nodeOf(this.page, node));
    await (isKilled ? button : button.not).toContainText('killed');
  }

  private async noteFault(before: SeenRun): Promise<void> {
    await this.update();
    if ((this.seen as SeenRun).branch !== before.branch) this.place.branches++;
  }

  private async playOn(): Promise<void> {
    const fromS = await ui.clockOf(this.page);
    await ui.play(this.page);
    await ui.waitForClock(this.page, fromS + 0.2);
  }

  private async rewind(): Promise<void> {
    const { page } = this;
    const fromS = await ui.clockOf(page);
    if (fromS < 1) return;
    await ui.showWholeRun(page);
    await ui.cursorOf(page).press('Shift+ArrowLeft');
    await expect.poll(() => ui.clockOf(page)).toBeLessThan(fromS);
    await this.update();
  }

  private async branchOff(node: string): Promise<void> {
    await this.rewind();
    const run = this.seen as SeenRun;
    await this.toggleNode(node, run);
    await this.noteFault(run);
  }

  private async switchBranch(): Promise<void> {
    const { branch } = this.seen as SeenRun;
    const others = (await this.openBranchMenu()).and(this.page.locator('[aria-checked="false"]'));
    await others.nth(Math.floor(this.random() * (this.place.branches - 1))).click();
    await expect(ui.buttonOf(this.page, branch)).toBeHidden();
    await this.update();
  }

  private async openBranchMenu() {
    await ui.press(this.page, /^Branch:/);
    return this.page.getByRole('menuitemcheckbox');
  }

  /** Switches the server and, without waiting for the new run, kills or restarts a node. */
  private async switchServer(server: string, node: string | null): Promise<void> {
    const { page, place } = this;
    const before = this.seen as SeenRun;
    if (node !== null) await this.select(node);
    await ui.chooseServer(page, server);
    if (node !== null) await page.keyboard.press(before.killed.includes(node) ? 'r' : 'k');
    await expect(ui.deploymentButton(page)).toContainText(server);
    if (node !== null) await this.expectKilled(node, !before.killed.includes(node));
    await ui.pause(page);
    await this.arrive('run');
    this.place.branches = place.branches;
    await this.noteFault(before);
    if (node === null) return this.expectPlace();
    // The previous run also has the fault if the key press came before the switch.
    await page.goBack();
    await expect(ui.deploymentButton(page)).toContainText(before.server);
    this.place = place;
    const others = ({ clock, killed = [] }: Partial<SeenRun>) => [
      clock,
      killed.filter((one) => one !== node),
    ];
    await expect
      .poll(async () => others((await screenOf(page)) as SeenRun))
      .toEqual(others(before));
    await this.noteFault(before);
    await page.goForward();
    await this.expectEntry();
  }

  private async open(name: string, view: Seen['view']): Promise<void> {
    const { page } = this;
    await ui.search(page, name);
    await page.getByRole('option', { name, exact: true }).click();
    await this.arrive(view, this.place);
  }

  private async closeOverlay(): Promise<void> {
    await this.page.keyboard.press('Escape');
    this.place = this.place.under ?? this.place;
    await this.expectPlace();
    this.places.set(await this.entryKey(), this.place);
  }

  private async openLesson(address: string): Promise<void> {
    await this.page.evaluate((hash) => void (location.hash = hash), address);
    await this.arrive('lesson');
  }

  private async stepBack(): Promise<void> {
    const button = ui.buttonOf(this.page, t('lesson.back'));
    if (!(await button.isVisible())) return;
    await button.click();
    await expect.poll(() => screenOf(this.page)).not.toEqual(this.seen);
    // Unlike a run, a lesson has a separate position in each of its history entries.
    this.place = { ...this.place, seen: await this.look('lesson') };
    this.places.set(await this.entryKey(), this.place);
  }

  private async leaveLesson(): Promise<void> {
    await ui.backButton(this.page).click();
    await this.arrive('run');
    if ((this.seen as SeenRun).branch === '') return;
    const items = await this.openBranchMenu();
    await expect(items.first()).toBeVisible();
    this.place.branches = await items.count();
    await this.page.keyboard.press('Escape');
    await expect(items).toHaveCount(0);
  }

  private async openScenario(): Promise<void> {
    await ui.command(this.page, `${t('topbar.scenario')}: ${t('topbar.scenario_three')}`);
    await expect(ui.deploymentButton(this.page)).toBeVisible();
    await ui.pause(this.page);
    await this.arrive('run');
  }

  private async update(): Promise<void> {
    this.place.seen = await this.look(this.seen.view);
  }

  /** Returns the screen once it has the given view, and two readings in a row agree. */
  private async look(view: Seen['view']): Promise<Seen> {
    let seen: Seen = { view: 'busy', text: '' };
    const isStable = async (): Promise<boolean> => {
      const previous = JSON.stringify(seen);
      seen = await screenOf(this.page);
      return seen.view === view && JSON.stringify(seen) === previous;
    };
    await expect.poll(isStable, { intervals: [STABLE_MS] }).toBe(true);
    return seen;
  }

  private entryKey(): Promise<string> {
    return this.page.evaluate(() => navigation.currentEntry?.key ?? '');
  }

  private pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.random() * choices.length)] as T;
  }
}
