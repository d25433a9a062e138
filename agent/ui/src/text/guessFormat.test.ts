import { describe, expect, it } from 'vitest';
import { guessFormat } from './guessFormat';

describe('guessFormat', () => {
    it.each([
        ['app.json', '', 'json'],
        ['APP.YML', '{}', 'yaml'],
        ['job.nomad', '', 'hcl'],
        ['a.b/c', 'blue', 'text'],
        ['', '', 'text'],
        ['', 'http://x:80/a?b=c', 'text'],
        ['', 'One sentence: it ends here.\nAnother one, without.\nAnd a third.', 'text'],
        ['', '{"a": 1}', 'json'],
        ['', ' [\n 1]', 'json'],
        ['', '[]', 'json'],
        ['', '{"half": ', 'json'],
        ['', '#!/usr/bin/env python3\n', 'python'],
        ['', '#!/bin/bash\n', 'shell'],
        ['', '<?xml version="1.0"?>\n<a/>', 'xml'],
        ['', '<configuration>\n', 'xml'],
        ['', '# settings\na: 1\nb:\n  - c\n  - d: e', 'yaml'],
        ['', '---\na: b', 'yaml'],
        ['', 'service "web" {\n  port = 80\n  tags = ["a"]\n}\n', 'hcl'],
        ['', '[owner]\nname = "a"\nage = 3', 'toml'],
        ['', '[[rule]]\nname = "a"\nage = 3', 'toml'],
        ['', '[client]\nport=3306\nuser=a', 'ini'],
        ['', 'a.b.c=1\na.b.d=x y', 'ini'],
    ])('detects the format of key %j with value %j', (key, text, format) => {
        expect(guessFormat(key, text)).toBe(format);
    });
});
