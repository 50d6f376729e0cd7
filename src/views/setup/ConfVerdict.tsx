import { useT } from '../../i18n/useT.ts';
import type { ConfDirective, ConfFile } from '../../formats/texts/readRedisConf.ts';
import styles from './SetupDialog.module.css';

/**
 * Reports how each directive of a configuration file was treated, so that none is dropped silently.
 */
export function ConfVerdict({ conf }: { readonly conf: ConfFile }) {
  const t = useT();
  const of = (kind: ConfDirective['kind']) => conf.directives.filter((one) => one.kind === kind);
  const names = (some: readonly ConfDirective[]) => some.map(({ name }) => name).join(', ');
  const taken = of('taken');
  // Show an empty value as `""`. Sentinel directives are exempt, because the whole line can be
  // stored as the directive's name, which leaves no value.
  const values = taken
    .map(({ name, value }) =>
      `${name} ${value || (name.startsWith('sentinel ') ? '' : '""')}`.trim(),
    )
    .join(', ');
  return (
    <>
      {taken.length > 0 && conf.sentinels === null && (
        <p>
          {t('setup.confTaken', { count: taken.length })} {values}
        </p>
      )}
      {/* Collapse the directives of a sentinel.conf, because a Sentinel adds many lines of its own. */}
      {taken.length > 0 && conf.sentinels !== null && (
        <details>
          <summary>{t('setup.confTaken', { count: taken.length })}</summary>
          {values}
        </details>
      )}
      {of('wrong').map(({ line, name, reason }) => (
        <p key={line} className={styles.wrong}>
          {t('setup.line', { line, text: `${name}: ${reason}` })}
        </p>
      ))}
      {of('unknown').map(({ line, name }) => (
        <p key={line} className={styles.wrong}>
          {t('setup.line', { line, text: t('setup.confUnknown', { name }) })}
        </p>
      ))}
      {of('idle').length > 0 && <p>{t('setup.confIdle', { names: names(of('idle')) })}</p>}
      {of('own').length > 0 && <p>{t('setup.confOwn', { names: names(of('own')) })}</p>}
    </>
  );
}
