import type { FileContent } from '../../store/htmlFile.ts';
import { Button } from '../../ui/Button.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { BranchMenu } from '../../views/topbar/BranchMenu.tsx';
import bar from '../../views/topbar/ExerciseBar.module.css';
import { openFileContent } from './openFileContent.ts';
import { useWorkspace } from '../../store/session/context.ts';

/** The top row of a run in an HTML file, with its branches and *Start again*. */
export function FileBar({ content }: { readonly content: FileContent }) {
  const workspace = useWorkspace();
  const t = useT();
  const isNarrow = useIsNarrow();
  return (
    <header className={bar.bar} aria-label={t('topbar.label')}>
      <div className={bar.own} />
      {!isNarrow && <BranchMenu />}
      <Button look="quiet" onClick={() => void openFileContent(workspace, content)}>
        {t('app.startAgain')}
      </Button>
    </header>
  );
}
