/** Marks the passwords that only the structure of a YAML document shows. */
import { fromBase64 } from '../../../model/base/base64.ts';
import type { Tree } from '../../../model/formats/yaml/Tree.ts';
import type { Secrets } from '../../../model/formats/secrets/Secrets.ts';

const SECRET_KEY = /pass(?:word|wd|phrase)?$|_auth$/i;

export function markDocument(tree: Tree, secrets: Secrets): void {
  if (tree.has('kind') && tree.child('kind').peek === 'Secret')
    for (const [block, { entries }] of tree.entries)
      for (const [key, { peek }] of /^(?:data|stringData)$/.test(block) ? entries : []) {
        const text = block === 'data' ? (fromBase64(peek) ?? '') : peek;
        if (/\.(?:conf|sh|acl|ya?ml)$/.test(key) || text.trim().includes('\n')) secrets.read(text);
        else for (const one of [text, peek]) secrets.add(one);
      }
  for (const [key, { peek }] of tree.entries)
    if (SECRET_KEY.test(key) && !/^\$|^\{\{/.test(peek)) secrets.add(peek);
  for (const child of tree.children) markDocument(child, secrets);
}
