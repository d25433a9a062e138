name: Prepare the container
description: Installs the tools that Debian 13 does not package. Without them, their tests would be skipped.
runs:
  using: composite
  steps:
    # .ci/install-tool installs Vault, SeaweedFS and other programs with it.
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
        generate-run-shell: false
    - name: Install JDK 17, on which the Java client is tested
      shell: bash
      run: |
        micromamba create --quiet --yes --prefix /opt/jdk-17 --override-channels --channel conda-forge openjdk=17
        mkdir -p /usr/lib/jvm
        ln -s /opt/jdk-17/lib/jvm /usr/lib/jvm/openjdk-17
        /usr/lib/jvm/openjdk-17/bin/javac -version
    - name: Let git read the checkout, which another user owns
      shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
