import { ChevronDown } from 'lucide-react';
import { useT, type T } from '../shared/language/useT.ts';
import { setSpeed } from '../../store/actions.ts';
import { useShownTest } from '../../store/challenge/shownTest.ts';
import { DropHead, DropItem, DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { SPEEDS, speedText } from './speedScale.ts';
import { StepItems } from './StepItems.tsx';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './Player.module.css';

/**
 * The menu for the speed and the step unit. Its button shows the requested speed, or the actual
 * speed if the computer cannot keep up.
 */
export function SpeedMenu() {
  const session = useSession();
  const t = useT();
  // A challenge's test chooses its own speed.
  const isTesting = useShownTest(({ phase }) => phase === 'playing');
  const isLive = useRun((run) => run.isLive);
  // In slow motion the speed changes constantly, so the button has a word in place of the figure.
  const isQuick = useRun(({ transport }) => transport.speed > 1.05);
  const isReal = useRun(({ transport }) => Math.abs(transport.speed - 1) <= 0.05);
  const speed = useRun(({ transport }) => (transport.legsLeft > 0 ? null : transport.speed));
  const pace = useRun(({ transport: { behind, playing, pace: reached } }) =>
    behind && playing ? Math.max(0.001, Number(reached.toPrecision(2))) : null,
  );
  if (isTesting) return null;
  const motion = isReal ? speedText(1) : t(isQuick ? 'topbar.quickMotion' : 'topbar.slowMotion');
  const wanted = speed === null ? motion : describeSpeed(t, speed);
  const behind = pace === null ? undefined : t('topbar.behindWhy', { pace });
  const trigger = (
    <>
      <span title={behind} data-behind={behind && ''}>
        {pace === null ? wanted : speedText(pace)}
      </span>
      <ChevronDown size={14} aria-hidden />
    </>
  );
  return (
    <DropMenu
      look="quiet"
      align="start"
      className={styles.speed}
      label={`${t('topbar.speed')}: ${wanted}`}
      trigger={trigger}
    >
      <DropHead>{isLive ? t('live.noPace') : (behind ?? t('topbar.speedKeys'))}</DropHead>
      {(isLive ? [] : SPEEDS).map((one) => (
        <DropItem
          key={one}
          isChosen={one === speed}
          leadsTo="main"
          onSelect={() => setSpeed(session, one)}
        >
          {one === 0 ? t('topbar.speedMax') : speedText(one)}
        </DropItem>
      ))}
      <DropRule />
      <StepItems />
    </DropMenu>
  );
}

function describeSpeed(t: T, speed: number): string {
  return speed === 0 ? t('topbar.max') : speedText(speed);
}
