import { useState } from 'react';
import { settingLine, settingOf } from '../../../../analysis/runs/compare/differences.ts';
import { hasActions } from '../../../../analysis/runs/compare/pairFaults.ts';
import { suggestedSettings } from '../../../../analysis/runs/compare/suggestedSettings.ts';
import { defaultCase } from '../../../../analysis/runs/experiments/defaultCases.ts';
import { LINE_CHARS_MAX } from '../../../../model/formats/questions/Question.ts';
import { useT } from '../../shared/language/useT.ts';
import type { RunPair } from '../../../../model/protocol/RunPair.ts';
import { compareStore } from '../../../store/compare/compare.ts';
import { addFaults, changeSide, replaceFaults } from '../../../store/compare/editPair.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import styles from './Compare.module.css';
import { describeSetting } from './describePair.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

const FAULT_KINDS = ['kill', 'freeze', 'cutOff', 'machine', 'restart', 'rollout'] as const;

/** Chooses the setting in which the runs differ, and the faults that they share. */
export function PairControls({ pair }: { readonly pair: RunPair }) {
  const session = useSession();
  const t = useT();
  const { setup } = pair[0];
  const settings = Object.entries(suggestedSettings(pair[0])).flatMap(([name, values]) =>
    values
      .filter((value) => value !== settingOf(setup, name))
      .map((value) => [name, value] as const),
  );
  const add = (line: string): void =>
    addFaults(pair, [`0 ${line}`], hasActions(pair) ? compareStore.getState().offsetUs : 0);
  return (
    <div className={styles.controls}>
      <div>
        <DropMenu
          look="plain"
          align="start"
          head={t('compare.settingHelp')}
          trigger={t('compare.setting')}
          hasChevron
        >
          {settings.map(([name, value]) => (
            <DropItem
              key={name + value}
              onSelect={() => compareSetting(session, settingLine(name, value))}
            >
              {describeSetting(t, name, value)}
            </DropItem>
          ))}
        </DropMenu>
        <LineForm
          label={t('compare.otherSetting')}
          example="repl-backlog-size 10mb"
          action={t('compare.apply')}
          onSubmit={(line) => compareSetting(session, line)}
        />
      </div>
      <div>
        <DropMenu
          look="plain"
          align="start"
          head={t('compare.faultsHelp')}
          trigger={t('compare.faults')}
          hasChevron
        >
          {FAULT_KINDS.map((kind) => {
            const { faults } = defaultCase(kind, setup);
            return (
              <DropItem key={kind} onSelect={() => void replaceFaults(session, pair, kind)}>
                {t(`compare.fault_${kind}`, { seconds: Number.parseFloat(faults.at(-1) ?? '') })}
              </DropItem>
            );
          })}
        </DropMenu>
        <LineForm
          label={t('compare.otherFault')}
          example="restart A"
          action={t('compare.add')}
          onSubmit={add}
        />
      </div>
    </div>
  );
}

function compareSetting(session: RunSession, line: string): void {
  void changeSide(session, 1, line, 0);
}

interface LineFormProps {
  readonly label: string;
  readonly example: string;
  readonly action: string;
  readonly onSubmit: (line: string) => void;
}

function LineForm({ label, example, action, onSubmit }: LineFormProps) {
  const t = useT();
  const [line, setLine] = useState('');
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (line.trim() !== '') onSubmit(line.trim());
      }}
    >
      <input
        type="text"
        aria-label={label}
        title={label}
        placeholder={t('compare.example', { example })}
        autoCapitalize="off"
        spellCheck={false}
        maxLength={LINE_CHARS_MAX}
        value={line}
        onChange={({ target }) => setLine(target.value)}
      />
      <Button type="submit">{action}</Button>
    </form>
  );
}
