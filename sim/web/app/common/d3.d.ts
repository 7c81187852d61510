// The types of the parts of d3 version 5 that the report uses.
interface Scale {
  (value: number): number;
  domain(): number[];
  nice(): Scale;
  domain(values: number[]): Scale;
  range(): number[];
  range(values: number[]): Scale;
  clamp(enabled: boolean): Scale;
  ticks(count?: number): number[];
  invert(value: number): number;
}
interface LineGenerator<T> {
  (points: T[]): string | null;
}
declare namespace d3 {
  function format(specifier: string): (value: number) => string;
  function scaleLinear(): Scale;
  function scaleLog(): Scale;
  function line<T = [number, number]>(): LineGenerator<T>;
  function bisectRight(values: number[], value: number): number;
  function quantile(sorted: number[], share: number): number | undefined;
}
