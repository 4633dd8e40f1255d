/**
 * Bundles chartjs-node-canvas, which draws the charts of slides and reports. As a dependency, it would install the package
 * `canvas`, because npm ignores a dependency's `overrides`. The bundle loads @napi-rs/canvas instead.
 */
import { readFileSync } from 'node:fs';
import { build } from 'esbuild';

const PACKAGE = 'chartjs-node-canvas';

/** The renderer loads its canvas by a name that it passes to this module. */
const ownCanvas = {
  name: 'own-canvas',
  setup(bundler) {
    bundler.onLoad({ filter: /freshRequire\.js$/ }, () => ({
      contents: `exports.freshRequire = (name) => (name === 'canvas' ? require('@napi-rs/canvas') : require(name));`,
    }));
  },
};

/** @param {string} compiled - the compiled form of src/. */
export async function bundlePictures(compiled) {
  const licences = [`${PACKAGE}/LICENSE`, 'tslib/LICENSE.txt'].map(
    (file) => `/*! ${file}\n\n${readFileSync(`node_modules/${file}`, 'utf8')}*/`,
  );
  await build({
    entryPoints: [PACKAGE],
    outfile: `${compiled}/report/charts/${PACKAGE}.cjs`,
    bundle: true,
    platform: 'node',
    tsconfigRaw: {},
    external: ['chart.js', '@napi-rs/canvas'],
    banner: { js: licences.join('\n') },
    plugins: [ownCanvas],
  });
}
