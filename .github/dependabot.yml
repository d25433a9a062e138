# Weekly dependency updates. This configuration has not yet run on a hosted service.
# The clients under tests/end-to-end/src/test/resources are left out: their versions are part of what the tests check.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # Praetor depends on JRaft's internals, and RocksDB's version decides the format of the data directory.
      # Update them by hand, and run the upgrade tests.
      - dependency-name: com.alipay.sofa:jraft-core
      - dependency-name: org.rocksdb:rocksdbjni
  - package-ecosystem: npm
    directories: [/agent/ui, /tests/end-to-end/browser, /tools/site]
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
