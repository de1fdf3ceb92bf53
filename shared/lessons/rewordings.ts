// Written by `npm run lesson-versions`. Do not edit it.

/** For a built-in lesson that was only reworded: its content version, and the version that its results keep. */
export const KEPT_VERSIONS: Readonly<Record<string, string>> = {
  "72213319": "1f6c31eb",
  "8c3cc70e": "6da7ad9b",
  "8744bb3d": "46047183",
  "3284891f": "3ac2abcf",
  "cd99126f": "9e3f2e42",
  "df9ad853": "f0a5011d",
  "aaf9b695": "de878b20",
  "fe85e120": "4e8247be",
  "a3ca4f7b": "6da7ad9b",
  "a9b26e08": "00eed462",
  "0081fd37": "4e6be05b",
  "0fcebb2a": "46047183",
  "f4f3f25a": "6d4f4fb7",
  "7c750466": "07eb1d9d",
  "a64daf15": "23bb81f1",
  "006bc01c": "6395f938",
  "b8ef0566": "c12df3d2",
  "cf77de90": "12238d70",
  "7c6e647c": "3ddf21e6",
  "232d3cd4": "1d665ec1",
  "538de90a": "60f5029d",
  "490db9a0": "42ce61c7",
  "7225cc4a": "4bf8306b",
  "652c5c75": "3ac2abcf",
  "fd49c3c9": "5939bf8d",
  "d5e5c029": "cdde1d71",
  "4ba86d4b": "41d86a35",
  "ee283f8f": "dc36f7bd",
  "1e67b94d": "1c1e083b",
  "9360b34a": "ff59d6fe",
  "e83dfd21": "fe1f5c80",
  "55bc71d3": "9e3f2e42",
  "44edba94": "f0a5011d",
  "fdd39255": "de878b20",
  "0099c3bb": "4e8247be",
  "50a00f2f": "574f1e82",
  "637ed394": "6da7ad9b",
  "02d31552": "00eed462",
  "07e7fddd": "46047183",
  "bdf21217": "3ddf21e6",
  "81736c62": "1d665ec1",
  "71982cfe": "60f5029d",
  "858e8702": "42ce61c7",
  "9b86c4eb": "3ac2abcf",
  "cd805ec7": "5939bf8d",
  "5f1a5af7": "cdde1d71",
  "945f9170": "41d86a35",
  "6df5d72a": "ff59d6fe",
  "f93611cc": "9e3f2e42",
  "f35b0eab": "f0a5011d",
  "8c08a906": "4e8247be",
  "48ea160e": "574f1e82",
  "65e731bd": "dc36f7bd",
  "15f222f8": "1c1e083b",
  "8c75cf4d": "6da7ad9b",
  "2842b23c": "46047183",
  "4b556efd": "23bb81f1",
  "d65f154f": "c12df3d2",
  "74cc1517": "3ddf21e6",
  "a2d3821c": "3ac2abcf",
  "325c9127": "9e3f2e42",
  "8e39bd76": "f0a5011d",
  "ed7fd6d0": "de878b20",
  "90170a3a": "4e8247be",
  "cc8bff36": "574f1e82",
  "ea31a25d": "4e6be05b",
  "de0745e8": "07eb1d9d",
  "11dc14ff": "12238d70",
  "35b0bc9e": "3ddf21e6",
  "e721a34d": "1d665ec1",
  "a4241432": "42ce61c7",
  "6108faeb": "4bf8306b",
  "d0b52703": "5939bf8d",
  "c6f0bc66": "cdde1d71",
  "890aa64b": "41d86a35",
  "1ef560ec": "574f1e82",
  "15a8c180": "42ce61c7",
  "e892f25e": "7329b18d",
  "7fdd321f": "4e8247be",
  "494a4c50": "574f1e82",
  "dabc29f6": "c6cf87a5",
  "7f85f408": "dc36f7bd",
  "19d1ea15": "1c1e083b",
  "ede5db26": "6da7ad9b",
  "83fdf606": "00eed462",
  "b6b3027e": "4e6be05b",
  "3a5545ad": "ba7ca00f",
  "ef7d2536": "6d4f4fb7",
  "ad5d4a1e": "be98a647",
  "3b1bac5c": "c12df3d2",
  "3de3f975": "12238d70",
  "617e345d": "c57fead8",
  "f6b29a6c": "5f110e40",
  "adda5f1a": "f8144d35",
  "76a7ebf4": "6fe0191e",
  "5105edb1": "8d4fb859",
  "c44bd3fe": "4bf8306b",
  "49a1db45": "3ac2abcf",
  "e1a1bec7": "5939bf8d",
  "c3b6ed09": "1540fedd",
  "a7510f0a": "b94c3514",
  "ea04e3c3": "7329b18d",
  "7cd05606": "9e3f2e42",
  "c54f11b4": "4e8247be",
  "0f623441": "574f1e82",
  "a30c2388": "570cc0e3",
  "6ff57533": "1b25a060"
};

/** By result version: the digest of a reworded question, and that of its first wording. */
export const KEPT_QUESTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "46047183": {
    "dd7b84d7bd31c6f6": "eae61b2b0b85fb16"
  },
  "6da7ad9b": {
    "8d3e373b4ea2f3aa": "8c1063f1dff61011",
    "1f1e40509aef8954": "e1b2c0089f217a71"
  },
  "00eed462": {
    "92e3e0638d64eb18": "87972d4fdef4cac4"
  },
  "4e6be05b": {
    "df7324a85398eea2": "ad8b35c9d7b12703"
  },
  "1f6c31eb": {
    "ab4c66303dea882c": "15a9108a8c0a3b28"
  },
  "07eb1d9d": {
    "bd9001ca9c0184ad": "0bfa02aa1eb35461",
    "0f6bba5a25094d64": "6b4aff1faf372b98"
  },
  "23bb81f1": {
    "02dc5944fd6f684a": "ab2c4eef662665a7",
    "9fa124235daeae4e": "cbf3d81f6f353bdd"
  },
  "6395f938": {
    "63cb4068ef0fdaeb": "a42e2887cf4561ae",
    "28c64a645208ce0b": "5f6c961b4526d61e"
  },
  "c12df3d2": {
    "2698685d82271254": "fd90424bd5058215",
    "1f55519f302a0966": "6d26b7549db01d7d"
  },
  "12238d70": {
    "1f633efa4204fb1d": "34cb5cddcc7bb70d",
    "943771b71746a663": "4f599cd84c800298"
  },
  "1d665ec1": {
    "c2868f77e7df3e1e": "dd9a8372f71d62cd",
    "e952822bfd19e8e4": "f037a9ab635637e0",
    "f1bf3d72548ef91d": "dd9a8372f71d62cd",
    "4368dc190937ab36": "f037a9ab635637e0",
    "39effef00656815f": "dd9a8372f71d62cd",
    "7500c10fbc185625": "f037a9ab635637e0"
  },
  "60f5029d": {
    "494e347ad103fe30": "97d61c6fb349499f",
    "5116e43fda68bc01": "c1cfe74b22d875ce"
  },
  "42ce61c7": {
    "67e5047e3f92325b": "00f90053127c5f77",
    "572985887fce0967": "2df25af336c69c9f"
  },
  "4bf8306b": {
    "f0f428cdcec281e7": "ce1194a642c77758",
    "c4c7d3049f764c7d": "22dc15a2da6c4faa"
  },
  "3ac2abcf": {
    "50c7c0c28c0d5996": "781758ac27075684",
    "f1ad1bfc68659112": "9ba7eb48cdf966d3"
  },
  "5939bf8d": {
    "3bc51d1b1c4ed075": "bdf5d7a112ff84bf",
    "ab02d61b96b01d3a": "e534d62c257c0bc5"
  },
  "cdde1d71": {
    "6230df7ed82742f8": "25df6df65fb06cea",
    "1b22ce9237f64914": "689a8f3c3c082edb"
  },
  "41d86a35": {
    "8917b5aa0882d376": "3e1e3d41504379f7",
    "95964627c3ed3311": "9894c6590c6f4445",
    "a54f051cf8c2f93e": "3e1e3d41504379f7"
  },
  "dc36f7bd": {
    "049c3ba63f150a2d": "27d5319572d0f837",
    "b2111eff0b28c02b": "900670f66ee4bc1a"
  },
  "1c1e083b": {
    "049c3ba63f150a2d": "27d5319572d0f837",
    "b2111eff0b28c02b": "900670f66ee4bc1a"
  },
  "ff59d6fe": {
    "a67af78c55e56a68": "3b7a1bdef02751ed",
    "22c384e8b26446cf": "7dc02d482d2afe1f"
  },
  "fe1f5c80": {
    "b8617210969fe995": "f4bf4602dcf2d9ef"
  },
  "9e3f2e42": {
    "9fc4b257b1c36e92": "ae69b04c7c559f17",
    "8c16b66e8618180a": "078323fe628512b8",
    "2011fb036b654d64": "66ef7209d38a1a3f",
    "603fe9e867f3117f": "088c2cb57c933314"
  },
  "f0a5011d": {
    "c931862994bc15c9": "c5802ad168b322b9",
    "87ee7c7b1b94955e": "81025de6d22ad666"
  },
  "de878b20": {
    "bbf74bad518df85d": "eec6d9a4d6772ea8",
    "c63e278eabf3aabd": "14fb373ae0552231"
  },
  "4e8247be": {
    "605dacb9fc8ff1fc": "592997e098ac2db5",
    "f17aa5898ec49222": "77b72eccc9aea7ee"
  },
  "574f1e82": {
    "f9e613dda8a37016": "c66a3c4c29b71749",
    "ca7b428ae17f9e94": "1030458b5f2d24ea",
    "90128e526e662d44": "fba4c25ec21e08b1",
    "4dd941d42fcb569b": "8e0c65a108684bc7",
    "28c938938046f500": "fba4c25ec21e08b1",
    "382a006cb39e75e2": "c4089b64cecfad62"
  },
  "3ddf21e6": {
    "353e335bb1c08029": "0d057c35fc5b0557"
  },
  "c6cf87a5": {
    "d9870b0112367304": "c24dbb6e64ddde10"
  },
  "5f110e40": {
    "49fe64094a4e43d4": "2daa0352f57ec47a"
  },
  "1b25a060": {
    "3feadd49b3bafc44": "b0e50d6980d2a511",
    "8f21dac634372eb5": "6b72472641de3cfc"
  }
};
