/** Compose's normalized model, with the names of its specification. Paths are relative to the project's folder. */
import type { Variables } from '../variables.ts';

type ByName<Value> = Readonly<Record<string, Value>>;

export interface ComposeModel {
  readonly files: readonly string[];
  readonly services: ByName<ComposeService>;
  /** The services none of whose profiles is active. */
  readonly inactive: ByName<ComposeService>;
  readonly secrets: ByName<FileSource>;
  readonly configs: ByName<FileSource>;
  /** The variables that are used, and have neither a value nor a default. */
  readonly unset: ReadonlySet<string>;
}

export interface FileSource {
  readonly file?: string;
  readonly content?: string;
}

export interface Port {
  readonly target: number;
  readonly published: string;
  readonly protocol: string;
}

export interface Attachment {
  readonly source: string;
  readonly target: string;
}

/** It also has the fields that are not listed here, as they were written. */
export interface ComposeService {
  /** The variables with which it was interpolated. */
  readonly scope: Variables;
  /** Those to which its `env_file` can refer. */
  readonly envFileScope: Variables;
  readonly image?: string;
  readonly build?: {
    readonly context: string;
    readonly dockerfile?: string;
    readonly dockerfile_inline?: string;
    readonly target?: string;
    readonly args?: ByName<string | null>;
  };
  readonly entrypoint?: readonly string[] | null;
  readonly command?: readonly string[] | null;
  readonly working_dir?: string;
  /** With null, a variable is not set. */
  readonly environment?: ByName<string | null>;
  readonly env_file?: readonly { readonly path: string; readonly required: boolean }[];
  readonly ports?: readonly Port[];
  readonly expose?: readonly string[];
  readonly volumes?: readonly (Attachment & { readonly type: string })[];
  readonly secrets?: readonly Attachment[];
  readonly configs?: readonly Attachment[];
  readonly depends_on?: ByName<{ readonly condition: string }>;
  readonly links?: readonly string[];
  readonly networks?: ByName<{ readonly aliases: readonly string[]; readonly ipv4_address?: string }>;
  readonly container_name?: string;
  readonly hostname?: string;
  readonly healthcheck?: { readonly test?: readonly string[]; readonly disable?: boolean };
  readonly deploy?: { readonly replicas?: number };
  readonly scale?: number;
  readonly profiles?: readonly string[];
}
