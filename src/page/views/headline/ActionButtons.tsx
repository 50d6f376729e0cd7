import { ChevronDown } from 'lucide-react';
import {
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  useState,
  type ReactNode,
  type RefObject,
} from 'react';
import { useT } from '../shared/language/useT.ts';
import { layoutStore } from '../../store/layout.ts';
import { notify } from '../../store/notices.ts';
import { Button } from '../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../ui/DropMenu.tsx';
import { isPlainKey } from '../../ui/listenForKeys.ts';
import { useCanReplace, usePointedButton } from '../../ui/usePointedButton.ts';
import { useIsPresenting } from '../shared/runData/useIsPresenting.ts';
import { SetOffered, type Offered } from './Action.ts';
import styles from './ActionButtons.module.css';
import {
  arrangeActions,
  holdActions,
  refreshAction,
  type ArrangedActions,
  type HeadlineAction,
} from './arrangeActions.ts';
import { useSession } from '../../store/session/context.ts';

/** Draws the `Action`s among its children as one main button, and at most one other button or menu. */
export function ActionButtons({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const group = useRef<HTMLDivElement>(null);
  const [offered, setOffered] = useState<Offered>(new Map());
  const [isOpen, setOpen] = useState(false);
  const { main, others, form } = useArrangedActions([...offered.values()], group, isOpen);
  useClicker(main?.onSelect ?? null);
  const buttons = [...(main ? [main] : []), ...(form === 'button' ? others : [])];
  return (
    <>
      <div ref={group} className={styles.actions} data-testid="headline-actions" data-side={form}>
        {buttons.map((action) => (
          <ActionButton
            key={action.rank === 'step' ? 'step' : action.label}
            action={action}
            isMain={action === main}
          />
        ))}
        {(form === 'menuAfter' || form === 'menuBefore') && (
          <DropMenu
            look={others[0]?.rank === 'recommended' ? 'strong' : 'plain'}
            className={styles.menu}
            label={t('diagnosis.otherActions')}
            trigger={<ChevronDown size="1.15em" aria-hidden />}
            onOpenChange={setOpen}
          >
            <MenuItems actions={others} />
          </DropMenu>
        )}
      </div>
      <SetOffered value={setOffered}>{children}</SetOffered>
    </>
  );
}

function useArrangedActions(
  offered: readonly HeadlineAction[],
  group: RefObject<HTMLElement | null>,
  isOpen: boolean,
): ArrangedActions {
  const pointed = usePointedButton(group);
  const wanted = arrangeActions(offered);
  const [shown, setShown] = useState(wanted);
  const isOnMain = !isOpen && pointed?.hasAttribute('data-main') === true;
  const held = isOpen || pointed !== null ? holdActions(shown, offered, isOnMain) : wanted;
  const isOutdated = [held.main, ...(isOnMain ? [] : held.others)].some(
    (one) => one?.onSelect === null,
  );
  const next = useCanReplace(isOutdated && !isOpen) ? wanted : held;
  if (JSON.stringify(next) !== JSON.stringify(shown)) setShown(next);
  return next;
}

interface ActionButtonProps {
  readonly action: HeadlineAction;
  readonly isMain: boolean;
}

/** The main button is dark, unless its action has chosen a look, as one that can lose data does. */
function lookOf(
  { look, consequence }: HeadlineAction,
  isMain: boolean,
): NonNullable<HeadlineAction['look']> {
  if (isMain) return look ?? 'strong';
  return consequence ? (look ?? 'plain') : 'plain';
}

function ActionButton({ action, isMain }: ActionButtonProps) {
  const t = useT();
  const { label, rank, consequence, onSelect } = action;
  const id = useId();
  const keys = action.keys ?? (rank === 'recommended' ? 'Enter' : undefined);
  const button = useEnter(rank === 'recommended');
  useEffect(() => {
    const { activeElement, body } = document;
    const isUnfocused =
      activeElement === body || activeElement === button.current?.closest('section');
    if (rank === 'step' && isUnfocused) button.current?.focus({ preventScroll: true });
  });
  return (
    <Button
      ref={button}
      className={styles.action}
      look={lookOf(action, isMain)}
      aria-keyshortcuts={keys}
      title={keys && t('headline.shortcut', { keys })}
      data-main={isMain || undefined}
      aria-disabled={onSelect === null || undefined}
      aria-describedby={consequence ? id : undefined}
      onClick={({ currentTarget }) => {
        // This button may disappear after the click, so move the focus to the enclosing section,
        // where a keyboard user can continue.
        if (rank !== 'main' && rank !== 'step') currentTarget.closest('section')?.focus();
        onSelect?.();
      }}
    >
      <span>{label}</span>
      {consequence !== undefined && (
        <span id={id} className={styles.consequence} aria-hidden>
          {consequence}
        </span>
      )}
    </Button>
  );
}

/** While the menu is open, its items keep their order and height, and new ones are added at the end. */
function MenuItems({ actions }: { readonly actions: readonly HeadlineAction[] }) {
  const t = useT();
  const [listed, setListed] = useState(actions);
  const added = actions.filter(({ label }) => !listed.some((one) => one.label === label));
  if (added.length > 0) setListed([...listed, ...added]);
  return listed
    .map((one) => refreshAction(one, actions))
    .map(({ label, rank, look, keys, consequence, onSelect }) => (
      <DropItem
        key={label}
        keys={keys}
        whyNot={onSelect === null ? (rank === 'pending' ? label : t('diagnosis.outdated')) : null}
        onSelect={() => onSelect?.()}
      >
        {label}
        {consequence !== undefined && (
          <span className={styles.itemConsequence} data-look={look}>
            {consequence}
          </span>
        )}
      </DropItem>
    ));
}

/** While presenting, a clicker steps through the moments, unless a lesson has used its key. */
function useClicker(onSelect: (() => void) | null): void {
  const session = useSession();
  const isPresenting = useIsPresenting();
  const pressMain = useEffectEvent(() => onSelect?.());
  useEffect(() => {
    if (!isPresenting) return undefined;
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!/^Page(?:Up|Down)$/.test(event.key) || event.repeat || event.defaultPrevented) return;
      if (layoutStore.getState().dialog !== null || !isPlainKey(event, OWN_PAGE_KEYS)) return;
      event.preventDefault();
      import('./stepByClicker.ts').then(
        ({ stepByClicker }) => stepByClicker(session, event.key === 'PageUp', pressMain),
        () => notify('notLoaded', 'bad'),
      );
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, [session, isPresenting]);
}

const OWN_PAGE_KEYS = 'input, textarea, select, [data-editor], [role="menu"], [role="dialog"]';

/** Makes Enter press a button, unless another control has the focus. */
function useEnter(isEnabled: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isEnabled) return undefined;
    const onKeyDown = (event: KeyboardEvent): void => {
      const isOurs =
        event.target === document.body || event.target === button.current?.closest('section');
      if (event.key !== 'Enter' || event.repeat || !isOurs) return;
      event.preventDefault();
      button.current?.click();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, [isEnabled]);
  return button;
}
