/** Strings for the Resilience check. */
export const english = {
  tab: 'Resilience check',
  ask: 'Resilience check',
  how: 'Simulates the failure of each node, machine and site, one at a time',
  all: 'Show all risks',
  trying: 'Testing the failure of each node, machine and site in a what-if simulation.',
  failing: 'Writes are already failing, so no failure was tested.',
  safe_one: 'Writes resume within {{seconds}} s after the one failure that was tested.',
  safe_other:
    'Writes resume within {{seconds}} s after each of the {{count}} failures that were tested.',
  warnNode: '{{place}} is a single point of failure. If it fails, {{outcome}}.',
  warnMasters: '{{some}} of {{all}} masters run on {{place}}. If it fails, {{outcome}}.',
  warnTogether: '{{nodes}} all run on {{place}}. If it fails, {{outcome}}.',
  thenAllFail: 'all writes fail',
  thenSome_one: 'writes to {{count}} slot fail',
  thenSome_other: 'writes to {{count}} slots fail',
  once: 'Each failure is tested once, in isolation. With another seed, the times will differ and an in-flight write may be lost.',
  site: 'site {{name}}',
  kill: 'Kill {{place}}',
  lose: 'Power off {{place}}',
  with: '{{loss}} ({{nodes}})',
  allFail: 'All writes keep failing.',
  someFail: 'Writes to {{count}} slots keep failing.',
  back: 'Writes resume after {{seconds}} s.',
  harmless: 'Tested: no writes fail',
  served: 'no impact',
  stillErrors:
    'Every slot has a master again, but clients still get errors at the end of the simulation.',
  notAllBack:
    'Every slot has a master again after each failure, but clients do not always recover in time.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly safety: typeof english;
  }
}
