import { useState, type FormEvent } from 'react';
import { chooseFiles, chooseFolder } from '../../../files/chooseFiles.ts';
import { dropFiles, dropText } from '../../../files/droppedFile.ts';
import { sourceOfFiles } from '../../../files/project/ProjectSource.ts';
import { testProjects } from '../../../files/project/testProjects.ts';
import { linkOfTest } from '../../../files/sharedTests.ts';
import { chooseDeployment, testFiles } from '../../../files/testedFiles.ts';
import { useT } from '../../shared/language/useT.ts';
import { copyLink } from '../../../store/clipboard.ts';
import {
  checkOf,
  deploymentOf,
  showTest,
  useTestState,
  type Test,
} from '../../../store/test/test.ts';
import { openTestedRun, testOpenRun } from '../../../store/test/testRun.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu, DropRule } from '../../../ui/DropMenu.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { describeSubject } from './describeTest.ts';
import { useRun, useWorkspace } from '../../../store/session/context.ts';
import styles from './Test.module.css';

/** The top row of Test: the tested deployment, the ways to choose another, and the link. */
export function TestBar({ test }: { readonly test: Test }) {
  const workspace = useWorkspace();
  const t = useT();
  const [isPasting, setPasting] = useState(false);
  const { given = [], earlier = [] } = test.source?.files ?? {};
  const copy = (): void => {
    const link = linkOfTest(test);
    void copyLink(link && new URL(`#${link}`, location.href).href, t('test.noLink'));
  };
  return (
    <>
      <span className={styles.quiet}>{t('test.testing')}</span>
      <DeploymentMenu test={test} onPaste={() => setPasting(true)} />
      {earlier.length > 0 && (
        <span className={styles.combine}>
          <Button
            title={earlier.map(({ name }) => name).join(', ')}
            onClick={() => void testFiles(workspace, [...earlier, ...given])}
          >
            {t('test.combine', { count: earlier.length })}
          </Button>
        </span>
      )}
      <span className={styles.hint}>{t('test.hint')}</span>
      <Button
        data-shares-page
        whyNot={linkOfTest(test) === null ? t('test.noLink') : null}
        onClick={copy}
      >
        {t('runs.copyLink')}
      </Button>
      <PasteDialog isOpen={isPasting} onClose={() => setPasting(false)} />
    </>
  );
}

function DeploymentMenu({ test, onPaste }: { readonly test: Test; readonly onPaste: () => void }) {
  const workspace = useWorkspace();
  const t = useT();
  const { ofFiles } = useTestState();
  const whyNot = useRun((run) => run.isLive) ? t('live.noOpen') : null;
  const { source } = test;
  const twins = checkOf(test)?.twins ?? [];
  const run = deploymentOf(test);
  return (
    <DropMenu
      look="plain"
      align="start"
      className={styles.menu}
      trigger={<span className={styles.subject}>{describeSubject(t, test)}</span>}
      hasChevron
    >
      {source &&
        twins.length > 1 &&
        twins.map(({ name }, index) => (
          <DropItem
            key={name}
            isChosen={index === source.index}
            onSelect={() => chooseDeployment(workspace, source.files, index)}
          >
            {name}
          </DropItem>
        ))}
      {run && test.name !== '' && (
        <DropItem onSelect={() => void openTestedRun(workspace, test, run)}>
          {t('test.openRun')}
        </DropItem>
      )}
      <DropItem onSelect={() => void testOpenRun(workspace)}>{t('test.testOpenRun')}</DropItem>
      {ofFiles && ofFiles !== test && (
        <DropItem onSelect={() => showTest(workspace, ofFiles)}>
          {describeSubject(t, ofFiles)}
        </DropItem>
      )}
      <DropRule />
      <DropItem
        whyNot={whyNot}
        onSelect={() => chooseFiles('', (files) => void dropFiles(workspace, files))}
      >
        {t('test.chooseFiles')}
      </DropItem>
      <DropItem
        whyNot={whyNot}
        onSelect={() =>
          chooseFolder((files) => void testProjects(workspace, [sourceOfFiles(files)]))
        }
      >
        {t('test.chooseFolder')}
      </DropItem>
      <DropItem whyNot={whyNot} onSelect={onPaste}>
        {t('test.paste')}
      </DropItem>
    </DropMenu>
  );
}

/** A phone can paste only into a field. */
function PasteDialog({
  isOpen,
  onClose,
}: {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  const workspace = useWorkspace();
  const t = useT();
  const [text, setText] = useState('');
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    if (text.trim() === '') return;
    void dropText(workspace, text, t('app.pasted'));
    setText('');
    onClose();
  };
  return (
    <Modal
      open={isOpen}
      onClose={onClose}
      title={t('test.pasteTitle')}
      intro={t('test.pasteIntro')}
      closeLabel={t('app.close')}
    >
      <form className={styles.paste} onSubmit={onSubmit}>
        <textarea
          data-autofocus
          rows={10}
          spellCheck={false}
          aria-label={t('test.pasteTitle')}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <Button type="submit" look="strong">
          {t('test.pasteSubmit')}
        </Button>
      </form>
    </Modal>
  );
}
