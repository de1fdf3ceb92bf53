/**
 * `Buffer`, text encoding and hashes in the sandbox. Standard input always arrives as strings, so whatever takes bytes
 * takes a string too. `hash` is the host's `hashHex`.
 */
(function installBytes({ hash }) {
  const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
  const toDigits = (numbers, radix, width) =>
    Array.from(numbers, (number) => number.toString(radix).padStart(width, '0')).join('');
  const parseAll = (groups, radix) => (groups ?? []).map((group) => parseInt(group, radix));

  const base64 = {
    encode: (text) =>
      parseAll(
        toDigits(
          [...text].map((digit) => DIGITS.indexOf(digit)).filter((index) => index >= 0),
          2,
          6,
        ).match(/.{8}/g),
        2,
      ),
    decode: (bytes) =>
      toDigits(bytes, 2, 8)
        .replace(/.{1,6}/g, (bits) => DIGITS[parseInt(bits.padEnd(6, '0'), 2)])
        .padEnd(Math.ceil(bytes.length / 3) * 4, '='),
  };
  const hex = {
    encode: (text) => parseAll(text.match(/../g), 16),
    decode: (bytes) => toDigits(bytes, 16, 2),
  };
  const utf8 = {
    encode: (text) => Array.from(unescape(encodeURIComponent(text)), (character) => character.charCodeAt(0)),
    decode: (bytes) => decodeURIComponent(escape(String.fromCharCode.apply(null, bytes))),
  };
  const latin1 = {
    encode: (text) => Array.from(text, (character) => character.charCodeAt(0)),
    decode: (bytes) => String.fromCharCode(...bytes),
  };
  const base64url = {
    encode: (text) => base64.encode(text.replaceAll('-', '+').replaceAll('_', '/')),
    decode: (bytes) => base64.decode(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
  };
  function codec(name = 'utf8') {
    const found = { base64, base64url, latin1, binary: latin1, hex, utf8, 'utf-8': utf8, ascii: utf8 }[
      name.toLowerCase()
    ];
    if (found === undefined)
      throw new TypeError('the encoding ' + name + ' is not available; use utf8, hex or base64');
    return found;
  }

  class Buffer extends Uint8Array {
    static from(data, encoding) {
      return new Buffer(typeof data === 'string' ? codec(encoding).encode(data) : (data.data ?? data));
    }
    static alloc(size) {
      return new Buffer(size);
    }
    static concat(parts) {
      return new Buffer(parts.flatMap((part) => [...Buffer.from(part)]));
    }
    static byteLength(data) {
      return Buffer.from(data).length;
    }
    static isBuffer(value) {
      return value instanceof Buffer;
    }
    toString(encoding, start, end) {
      return codec(encoding).decode(this.subarray(start, end));
    }
    static compare(a, b) {
      return hex.decode(a).localeCompare(hex.decode(b));
    }
    equals(other) {
      return Buffer.compare(this, other) === 0;
    }
    readUInt32BE(offset = 0) {
      return new DataView(this.buffer, this.byteOffset).getUint32(offset);
    }
    readUInt32LE(offset = 0) {
      return new DataView(this.buffer, this.byteOffset).getUint32(offset, true);
    }
    toJSON() {
      return { type: 'Buffer', data: [...this] };
    }
    includes(value, start) {
      return this.indexOf(value, start) >= 0;
    }
    indexOf(value, start) {
      if (typeof value === 'number') return super.indexOf(value, start);
      return String.fromCharCode(...this).indexOf(String.fromCharCode(...Buffer.from(value)), start);
    }
  }

  const textOf = (data) => (data instanceof Uint8Array ? utf8.decode(data) : String(data));
  Object.assign(globalThis, {
    Buffer,
    atob: (text) => latin1.decode(base64.encode(text)),
    btoa: (text) => base64.decode(latin1.encode(String(text))),
    TextEncoder: class {
      encode(text) {
        return new Uint8Array(utf8.encode(text));
      }
    },
    TextDecoder: class {
      decode(data = '') {
        return textOf(data);
      }
    },
  });

  function createHash(algorithm) {
    const parts = [];
    return {
      update(data, encoding) {
        parts.push(
          typeof data === 'string' && encoding === undefined ? data : [...Buffer.from(data, encoding)],
        );
        return this;
      },
      digest(encoding) {
        const digest = hash(algorithm, JSON.stringify(parts));
        if (digest.length === 0)
          throw new TypeError('the hash ' + algorithm + ' is not available; use md5, sha1 or sha256');
        if (encoding === 'hex') return digest;
        const bytes = Buffer.from(digest, 'hex');
        return encoding === undefined ? bytes : bytes.toString(encoding);
      },
    };
  }

  const randomBytes = (size) => new Buffer(size).map(() => Math.random() * 256);
  return { textOf, createHash, randomBytes };
});
