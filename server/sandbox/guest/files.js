/** `fs`, `path` and `url` in the sandbox. There are no files: what is written to one becomes a note. */
(function installFiles({ stdin, stdout, stderr }) {
  function normalize(file) {
    const parts = [];
    for (const part of file.split('/')) {
      if (part === '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    }
    return (file.startsWith('/') ? '/' : '') + parts.join('/') || '.';
  }
  const path = {
    sep: '/',
    normalize,
    join: (...parts) => normalize(parts.join('/')),
    resolve: (...parts) =>
      normalize(parts.reduce((base, part) => (part.startsWith('/') ? part : base + '/' + part), '/')),
    dirname: (file) => normalize(file + '/..'),
    extname: (file) => /(?<=[^/])\.[^./]*$/.exec(file)?.[0] ?? '',
    basename: (file, suffix) =>
      (suffix && file.endsWith(suffix) ? file.slice(0, -suffix.length) : file).split('/').at(-1),
    parse: (file) => ({
      dir: path.dirname(file),
      base: path.basename(file),
      ext: path.extname(file),
      name: path.basename(file, path.extname(file)),
    }),
  };

  const fileURLToPath = (url) => String(url).replace(/^file:(\/\/)?/, '');
  class URL {
    protocol = 'file:';
    constructor(url, base = url) {
      if (!String(base).startsWith('file:')) throw new TypeError('only file URLs are available');
      this.pathname = path.resolve(path.dirname(fileURLToPath(base)), fileURLToPath(url));
      this.href = 'file://' + this.pathname;
    }
    toString() {
      return this.href;
    }
  }
  globalThis.URL = URL;

  const createWriteStream = (file, options) =>
    [1, '/dev/stdout'].includes(options?.fd ?? file) ? stdout : stderr;
  const writeSync = (file, text) => (createWriteStream(file).write(text), Buffer.byteLength(text));
  const write = (file, ...args) => void createWriteStream(file).write(...args);
  const writeFile = async (file, text) => write(file, text);
  function readSync() {
    throw Object.assign(new Error('a program cannot read files or block on standard input; use readline'), {
      code: 'ENOENT',
    });
  }
  const fs = {
    createWriteStream,
    createReadStream: (file, options) =>
      [0, '/dev/stdin'].includes(options?.fd ?? file) ? stdin : readSync(),
    writeSync,
    writeFileSync: writeSync,
    appendFileSync: writeSync,
    write,
    writeFile: write,
    appendFile: write,
    readSync,
    readFileSync: readSync,
    openSync: (file) => createWriteStream(file).fd,
    closeSync() {},
    mkdirSync() {},
    existsSync: () => false,
    realpathSync: (file) => path.resolve(fileURLToPath(file)),
    promises: {
      writeFile,
      appendFile: writeFile,
      readFile: async () => readSync(),
      realpath: async (file) => fs.realpathSync(file),
    },
  };

  return { fs, path, url: { URL, fileURLToPath, pathToFileURL: (file) => new URL(file, 'file:///') } };
});
