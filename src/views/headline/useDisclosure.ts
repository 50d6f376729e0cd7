import { useEffect, useState, type RefObject } from 'react';

/** Whether a box is expanded. Escape, a click elsewhere or a click on one of its actions closes it. */
export function useDisclosure(
  box: RefObject<HTMLElement | null>,
): readonly [isOpen: boolean, toggle: () => void] {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    if (!isOpen) return undefined;
    const listening = new AbortController();
    const onClick = ({ target }: MouseEvent): void => {
      if (!(target instanceof Element)) return;
      const isAction = target.closest('button:not([aria-expanded])') !== null;
      if (isAction || box.current?.contains(target) !== true) setOpen(false);
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      setOpen(false);
    };
    document.addEventListener('click', onClick, { signal: listening.signal });
    document.addEventListener('keydown', onKeyDown, { signal: listening.signal });
    return () => listening.abort();
  }, [box, isOpen]);
  return [isOpen, () => setOpen(!isOpen)];
}
