// Written by `npm run lesson-versions`. Do not edit it.

/** For a built-in lesson that was only reworded: its content version, and the version that its results keep. */
export const KEPT_VERSIONS: Readonly<Record<string, string>> = {
  "8c3cc70e": "6da7ad9b",
  "8744bb3d": "46047183",
  "3284891f": "3ac2abcf",
  "cd99126f": "9e3f2e42",
  "df9ad853": "f0a5011d",
  "aaf9b695": "de878b20",
  "fe85e120": "4e8247be",
  "8629fefc": "9e3f2e42"
};

/** By result version: the digest of a reworded question, and that of its first wording. */
export const KEPT_QUESTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "9e3f2e42": {
    "3acf2d3653015a01": "ae69b04c7c559f17",
    "8c16b66e8618180a": "078323fe628512b8",
    "2011fb036b654d64": "66ef7209d38a1a3f",
    "5739080f0dbab145": "088c2cb57c933314"
  }
};
