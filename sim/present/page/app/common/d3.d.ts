// What the page uses of d3, version 5.
interface Scale {
  (value: number): number;
  domain(values: number[]): Scale;
  range(): number[];
  range(values: number[]): Scale;
  clamp(yes: boolean): Scale;
  ticks(count?: number): number[];
  invert(value: number): number;
}
interface LineMaker<T> {
  (points: T[]): string | null;
  x(get: (point: T, index: number) => number): LineMaker<T>;
  y(get: (point: T, index: number) => number): LineMaker<T>;
  defined(get: (point: T, index: number) => boolean): LineMaker<T>;
}
declare namespace d3 {
  function format(specifier: string): (value: number) => string;
  function scaleLinear(): Scale;
  function scaleLog(): Scale;
  function line<T = [number, number]>(): LineMaker<T>;
  function bisectRight(values: number[], value: number): number;
  function quantile(sorted: number[], share: number): number | undefined;
}
