import type { Plugin } from 'vite';

const STRING = String.raw`(?:'[^'\n]*'|"[^"\n]*")`;
const SETTING_DOCS = new RegExp(String.raw`\btext:\s*${STRING},\s*source:\s*${STRING},`, 'g');
const EVENT_DOCS = new RegExp(String.raw`\btext:\s*${STRING},`, 'g');

/** Empties the descriptions of socket events, which only the manual shows. */
export function withoutEventDocs(): Plugin {
  return replacing('without-event-docs', /shared[\\/]wire[\\/].+\.ts$/, EVENT_DOCS, "text: '',");
}

/** Empties the descriptions of systems' settings, which a phone does not show. */
export function withoutSettingDocs(): Plugin {
  return replacing(
    'without-setting-docs',
    /shared[\\/]systems[\\/].+\.ts$/,
    SETTING_DOCS,
    "text: '', source: '',",
  );
}

function replacing(name: string, files: RegExp, docs: RegExp, empty: string): Plugin {
  return {
    name,
    enforce: 'pre',
    transform: { filter: { id: files }, handler: (code) => ({ code: code.replace(docs, empty), map: null }) },
  };
}
