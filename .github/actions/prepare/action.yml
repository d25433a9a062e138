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
    - uses: actions/setup-go@v6
      with:
        go-version: '1.27'
        cache: false
    - name: Install the other toolchains whose Debian packages are too old
      shell: bash
      run: |
        apt-get install -y -qq --no-install-recommends curl libc6-dev
        curl -fsS https://archive.apache.org/dist/maven/maven-3/3.10.3/binaries/apache-maven-3.10.3-bin.tar.gz | tar -C /opt -xz
        micromamba create --quiet --yes --prefix /opt/toolchains --override-channels --channel conda-forge \
          nodejs=26 python=3.15 gcc_impl_linux-64=16
        ln -s /opt/apache-maven-3.10.3/bin/mvn /opt/toolchains/bin/{node,npm,npx,python3} /usr/local/bin/
        printf '#!/bin/sh\nexec /opt/toolchains/bin/x86_64-conda-linux-gnu-cc --sysroot=/ "$@"\n' >/usr/local/bin/cc
        chmod +x /usr/local/bin/cc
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
