/** Words for a survey: what would come of losing each node, machine and site. */
export const english = {
  tab: 'Resilience check',
  ask: 'Resilience check',
  how: 'Fails each node, machine and site once, in a what-if simulation',
  all: 'What else?',
  trying: 'Each node, machine and site is being lost in a copy.',
  failing: 'Writes fail as it is: no loss was tried.',
  safe_one: 'Writes come back after the one loss that was tried, within {{seconds}} s.',
  safe_other:
    'Writes come back after each of the {{count}} losses that were tried, within {{seconds}} s.',
  warnNode: 'Nothing stands in for {{place}}; lose it, and {{outcome}}.',
  warnMasters: '{{some}} of {{all}} masters stand on {{place}}; lose it, and {{outcome}}.',
  warnTogether: '{{nodes}} stand together on {{place}}; lose it, and {{outcome}}.',
  thenNobody: 'nobody writes',
  thenSome_one: '{{count}} slot takes no writes',
  thenSome_other: '{{count}} slots take no writes',
  once: 'One loss at a time, each tried once. With another seed the seconds differ, and a write that was on its way may be lost.',
  site: 'site {{name}}',
  kill: 'Kill {{place}}',
  lose: 'Lose {{place}}',
  with: '{{loss}} ({{nodes}})',
  allFail: 'No write succeeds any more.',
  someFail: 'Writes to {{count}} slots go on failing.',
  back: 'Writes succeed again after {{seconds}} s.',
  harmless: 'Tried, and no write fails',
  served: 'all served',
  stillErrors: 'Every slot has a master again, but clients still get errors at the end.',
  notAllBack:
    'Every slot has a master again after each loss, but clients do not always recover in time.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly safety: typeof english;
  }
}
