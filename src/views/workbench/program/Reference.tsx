import { useT } from '../../../i18n/useT.ts';
import { APPLICATION_LIMITS } from '../../../protocol/Application.ts';
import { Fold } from '../../../ui/Fold.tsx';
import styles from './Program.module.css';

const ENTRIES = [
  ['setup', 'async function setup(redis)'],
  ['request', 'async function request(redis, { number, instance })'],
  ['check', 'function check(history)'],
  [
    'commands',
    "await redis.incr('k')",
    "await redis.expire('k', 60)",
    "await redis.set('k', 1, 'NX', 'PX', 500)",
    "await redis.eval(lua, 1, 'k')",
  ],
  ['multi', "await redis.multi().incr('k').exec()"],
  ['wait', 'await redis.wait(1, 500)'],
  ['nodes', 'redis.replica()', "redis.node('A/1')"],
  ['record', 'record(name, value)'],
  ['counts', 'history.expectUnique(name, message)', 'history.expectAtMost(name, count, message)'],
  ['expect', 'history.records(name)', 'history.expect(condition, message, records)'],
  ['time', 'await sleep(ms)', 'Date.now()', 'Math.random()'],
  [
    'database',
    'await database.get(key)',
    'await database.set(key, value)',
    'await database.incr(key)',
    'await database.setIf(key, expected, value)',
  ],
  ['log', 'console.log(value)'],
] as const;

/** A summary of docs/applications.md. */
export function Reference() {
  const t = useT();
  const { steps, calls, memoryMb, concurrentRequests, records } = APPLICATION_LIMITS;
  return (
    <Fold title={t('program.reference')}>
      <dl className={styles.reference}>
        {ENTRIES.map(([name, ...lines]) => (
          <div key={name}>
            <dt>
              <code>{lines.join('\n')}</code>
            </dt>
            <dd className={styles.note}>{t(`program.ref_${name}`)}</dd>
          </div>
        ))}
      </dl>
      <p className={styles.note}>
        {t('program.limits', {
          total: steps,
          commands: calls,
          memory: memoryMb,
          count: concurrentRequests,
          entries: records,
        })}
      </p>
    </Fold>
  );
}
