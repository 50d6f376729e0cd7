/** A replacement of a range of a chunk's code. */
export interface ChunkEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** The text names an imported chunk, whose address only the file's loader knows. */
  readonly isLink?: true;
}

export interface KitChunk {
  readonly imports: readonly string[];
  readonly dynamicImports: readonly string[];
  /** The fonts and the WebAssembly code, whose addresses the edited code reads from `$binaries`. */
  readonly binaries: readonly string[];
  /** In the order of the code. */
  readonly edits: readonly ChunkEdit[];
}

export interface ChunkGraph {
  readonly entry: string;
  readonly chunks: Readonly<Record<string, KitChunk>>;
}

/** What `tools/vite/createFileKit.ts` writes. The names are those of files in the site's `assets`. */
export interface FileKit {
  readonly page: ChunkGraph;
  readonly worker: ChunkGraph;
  readonly styles: readonly string[];
  /** The code of `app/htmlFile/loader.ts`. */
  readonly loader: string;
  /** The loader's SHA-256 hash in Base64, for the content security policy. */
  readonly loaderHash: string;
  readonly licenses: string;
}

/** Reads a file in the site's `assets`. */
export type ReadAsset = (name: string) => Promise<Blob>;
