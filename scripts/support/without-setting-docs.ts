import type { Plugin } from 'vite';

const STRING = String.raw`(?:'[^'\n]*'|"[^"\n]*")`;
const SETTING_DOCS = new RegExp(String.raw`\btext:\s*${STRING},\s*source:\s*${STRING},`, 'g');

/** Empties the description and source of each system's settings. Phones need their defaults, but never show them. */
export function withoutSettingDocs(): Plugin {
  return {
    name: 'without-setting-docs',
    enforce: 'pre',
    transform: {
      filter: { id: /shared[\\/]systems[\\/].+\.ts$/ },
      handler: (code) => ({ code: code.replace(SETTING_DOCS, "text: '', source: '',"), map: null }),
    },
  };
}
