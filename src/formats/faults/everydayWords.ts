/** Other words for faults: those in which the page tells of them, in either language, and those that come to mind first. */

const SAME: readonly (readonly [said: RegExp, usual: string])[] = [
  [/机房 ?(\d+)/g, 'site $1'],
  [/^(?:freeze |冻结 ?)(.+)$/i, 'pause $1'],
  [/^(?:unfreeze|thaw) (.+)$/i, 'resume $1'],
  [/^杀掉 ?(.+)$/, 'kill $1'],
  [/^cut the power of (.+)$/i, 'power off $1'],
  [/^(?:切断 ?(.+?) ?的电源|让 ?(.+?) ?断电)$/, 'power off $1$2'],
  [/^(?:bring (site \d+) back|恢复 ?(site \d+))$/i, 'power on $1$2'],
  [/^(?:cut (.+) off|cut off (.+)|隔离 ?(.+))$/i, 'cut $1$2$3 from all'],
  [/^(?:restart (.+) at once|立即重启 ?(.+))$/i, 'restart $1$2'],
];
/** What ends a fault that is to last so many seconds. No cut is among them: `heal` would end the others, too. */
const UNDONE: readonly (readonly [fault: RegExp, undoing: string])[] = [
  [/^pause /i, 'resume '],
  [/^kill /i, 'restart '],
  [/^(?:power off |lose (?=site ))/i, 'power on '],
];
const LATER = /(?:, |，)(\d+(?:\.\d+)?) (?:s later |秒后)/;
const LASTING = /^(.+) for (\d+(?:\.\d+)?) ?s$/i;
const EXAMPLES = [
  'kill A',
  'restart A',
  'restart A without files',
  'pause A',
  'pause A for 12 s',
  'resume A',
  'power off A',
  'power on A',
  'cut A from all',
  'slow A to B by 20 ms',
  'lose 5 % from A to B',
  'lose site 2',
  'heal',
  'A> SET k v',
];

export interface Step {
  /** Seconds after those of its line. */
  readonly afterS: number;
  readonly text: string;
}

/** The deeds of one line in the usual words: `freeze A for 3 s` is two, and so is `kill A, 1 s later kill B`. */
export function stepsOf(written: string): readonly Step[] {
  if (/^\S+> /.test(written)) return [{ afterS: 0, text: written }];
  const parts = written.replaceAll(/\s+/g, ' ').split(LATER);
  const steps: Step[] = [];
  let afterS = 0;
  for (let at = 0; at < parts.length; at += 2) {
    afterS += Number(parts[at - 1] ?? 0);
    steps.push(...withUndoing(parts[at] ?? '', afterS));
  }
  return steps;
}

function withUndoing(said: string, afterS: number): readonly Step[] {
  const [, deed = '', seconds] = LASTING.exec(said) ?? [];
  const text = inUsualWords(deed);
  const undone = UNDONE.find(([fault]) => fault.test(text));
  if (undone === undefined) return [{ afterS, text: inUsualWords(said) }];
  return [
    { afterS, text },
    { afterS: afterS + Number(seconds), text: text.replace(...undone) },
  ];
}

function inUsualWords(said: string): string {
  return SAME.reduce((text, same) => text.replace(...same), said);
}

/** Faults that begin as this text does; all of them if none does. */
export function wordsNear(text: string): readonly string[] {
  const near = EXAMPLES.filter((one) => one.startsWith(text.slice(0, 3).toLowerCase()));
  if (near.length === 0) return EXAMPLES;
  return /^cut /i.test(text) ? [...near, 'heal'] : near;
}
