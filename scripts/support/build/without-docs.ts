import type { Plugin } from 'vite';

const STRING = String.raw`(?:'[^'\n]*'|"[^"\n]*")`;
const SETTING_DOCS = new RegExp(String.raw`\btext:\s*${STRING},\s*source:\s*${STRING},`, 'g');
const EVENT_DOCS = new RegExp(String.raw`\btext:\s*${STRING},`, 'g');

/** Empties the descriptions of systems' settings and of socket events, which only the manual and other pages show. */
export function withoutDocs(): Plugin {
  return {
    name: 'without-docs',
    enforce: 'pre',
    transform: {
      filter: { id: /shared[\\/](?:systems|wire)[\\/].+\.ts$/ },
      handler: (code, id) => ({
        code: /shared[\\/]wire[\\/]/.test(id)
          ? code.replace(EVENT_DOCS, "text: '',")
          : code.replace(SETTING_DOCS, "text: '', source: '',"),
        map: null,
      }),
    },
  };
}
