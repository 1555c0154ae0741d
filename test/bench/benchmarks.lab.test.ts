import { describeLab } from '../support/labs/lab.ts';
import { listIndependent, testBenchmarks } from './benchmarks.ts';

describeLab(['prometheus', 'ovsdb', 'snmp exporter'], () => testBenchmarks(listIndependent()));
