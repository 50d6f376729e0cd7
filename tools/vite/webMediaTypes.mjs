/**
 * A Vite plugin that reduces mime-db to the media types of a web site. The package's servers serve
 * only the built page, and the whole table would add 160 kB.
 */
import { readFileSync } from 'node:fs';

const WEB_TYPES =
  /^(?:(?:text|image|font)\/(?!x-|vnd\.(?!microsoft\.icon))|video\/(?:mp4|webm)$|application\/(?:javascript|json|manifest\+json|octet-stream|pdf|wasm|xml)$)/;

/** @returns {import('vite').Plugin} */
export function webMediaTypes() {
  return {
    name: 'slotscope:web-media-types',
    enforce: 'pre',
    load(id) {
      if (!/[\\/]mime-db[\\/]db\.json$/.test(id)) return null;
      const types = Object.entries(JSON.parse(readFileSync(id, 'utf8')));
      return JSON.stringify(Object.fromEntries(types.filter(([type]) => WEB_TYPES.test(type))));
    },
  };
}
