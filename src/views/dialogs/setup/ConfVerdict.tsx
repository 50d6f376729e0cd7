import { formatList } from '../../../i18n/translate.ts';
import { useT } from '../../../i18n/useT.ts';
import type { ConfDirective, ConfFile } from '../../../twin/texts/readRedisConf.ts';
import { storedName } from '../../../formats/settings/directives.ts';
import styles from './SetupDialog.module.css';
import type { ServerName } from '../../../protocol/servers/serverNames.ts';
import { listServers } from '../../shared/labels/listServers.ts';

/**
 * Reports how the simulator treats each directive of an imported configuration file, so that no
 * directive is ignored silently.
 */
export function ConfVerdict({
  conf,
  server,
}: {
  readonly conf: ConfFile;
  readonly server?: ServerName;
}) {
  const t = useT();
  const lacking = conf.directives.filter(
    ({ name, servers }) =>
      server && servers?.includes(server) === false && storedName(name) === name,
  );
  const of = (kind: ConfDirective['kind']) =>
    conf.directives.filter((one) => one.kind === kind && !lacking.includes(one));
  const names = (some: readonly ConfDirective[]) =>
    formatList(
      t,
      some.map(({ name }) => name),
    );
  const taken = of('taken');
  // Show an empty value as `""`, except for Sentinel directives. Their whole line may be stored as
  // the directive's name, so a missing value is normal.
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
      {/* Show the directives of a sentinel.conf in a collapsed list, because Sentinel appends many generated lines to that file. */}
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
      {lacking.map(({ line, name, servers = [] }) => (
        <p key={line} className={styles.wrong}>
          {t('setup.line', {
            line,
            text: t('setup.confLacking', { name, servers: listServers(t, servers) }),
          })}
        </p>
      ))}
      {of('idle').length > 0 && <p>{t('setup.confIdle', { names: names(of('idle')) })}</p>}
      {of('own').length > 0 && <p>{t('setup.confOwn', { names: names(of('own')) })}</p>}
    </>
  );
}
