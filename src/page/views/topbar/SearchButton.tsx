import { Search } from 'lucide-react';
import { useT } from '../shared/language/useT.ts';
import { openDialog } from '../../store/layout.ts';
import { IconButton } from '../../ui/IconButton.tsx';

export function SearchButton() {
  return (
    <IconButton
      label={useT()('topbar.search')}
      keys="Mod K"
      icon={<Search size={16} aria-hidden />}
      onClick={() => openDialog('palette')}
    />
  );
}
