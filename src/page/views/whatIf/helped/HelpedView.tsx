import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { mainHarmOf } from '../../../../analysis/runs/helped/mainHarm.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { canRepeat } from '../../../store/behaviourOf.ts';
import { changesOfOpenRun } from '../../../store/helped/changesOfOpenRun.ts';
import { coverSide } from '../../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { DropMenu } from '../../../ui/DropMenu.tsx';
import { useT } from '../../shared/language/useT.ts';
import { SettingItems } from '../SettingItems.tsx';
import { TriedNote, WhatIfColumn } from '../WhatIfColumn.tsx';
import { ChangeTable } from './ChangeTable.tsx';
import { describeBasis, describeList, describeRefusal } from './describeList.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';
import styles from './Helped.module.css';

/** Repeats the open run with each change that fits its harm, and shows what each would have cost. */
export function HelpedView() {
  const t = useT();
  const setup = useRun((run) => run.setup);
  const historyKey = useRun(historyKeyOf);
  const obstacle = useRun((run) => (canRepeat(run) ? null : run.isLive ? 'live' : 'lab'));
  const isInExercise = useLesson(isLessonOpen);
  useCloseWithRun();
  if (setup === null) return null;
  const refusal = isInExercise ? 'exercise' : obstacle;
  if (refusal === null) return <List key={historyKey} historyKey={historyKey} setup={setup} />;
  return (
    <WhatIfColumn title={t('helped.tab')} sentence={t('helped.notRepeated')}>
      <TriedNote>{t(`helped.refused_${refusal}`)}</TriedNote>
    </WhatIfColumn>
  );
}

function useCloseWithRun(): void {
  const workspace = useWorkspace();
  useEffect(() => workspace.onOpen(() => coverSide(null)), [workspace]);
}

function List({ historyKey, setup }: { readonly historyKey: string; readonly setup: RunSetup }) {
  const session = useSession();
  const t = useT();
  // The list stays while the panel is open, even if the run's figures keep growing.
  const [changes] = useState(() => changesOfOpenRun(session, historyKey, setup));
  const list = useStore(changes.list);
  const { original, rows } = list;
  const { sentence, reason } = describeList(t, list);
  useEffect(() => {
    void changes.complete();
    return () => changes.stop();
  }, [changes]);
  return (
    <WhatIfColumn title={t('helped.tab')} sentence={sentence}>
      {original?.ok === false && <TriedNote>{describeRefusal(original.error)}</TriedNote>}
      {reason !== '' && <TriedNote>{reason}</TriedNote>}
      {original?.ok && mainHarmOf(original.value.harm) !== null && (
        <>
          <ChangeTable original={original.value} rows={rows} />
          <div className={styles.foot}>
            <p>{describeBasis(t, original.value)}</p>
            <DropMenu look="plain" trigger={t('test.trySetting')} hasChevron>
              <SettingItems
                setup={changes.run.setup}
                onSelect={(line) => void changes.add({ kind: 'other', settings: [line] })}
              />
            </DropMenu>
          </div>
        </>
      )}
    </WhatIfColumn>
  );
}
