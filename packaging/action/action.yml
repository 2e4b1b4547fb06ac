name: Locklab
description: Finds race conditions in the application that locklab.toml describes

inputs:
  package:
    description: The path or URL of the wheel that `make packages` builds
    required: true
  arguments:
    description: Flags of `locklab check-app`, separated by spaces
    default: ""
  working-directory:
    description: The folder with locklab.toml
    default: .

runs:
  using: composite
  steps:
    - name: Install Locklab and Redis
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
      run: |
        pipx install "$PACKAGE"
        # Ubuntu's runners have PostgreSQL and MySQL.
        command -v redis-server || { sudo apt-get update -q && sudo apt-get install -qy redis-server; }
        # Isolation needs user namespaces.
        sudo sysctl --ignore kernel.apparmor_restrict_unprivileged_userns=0
    - name: Check the application
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        ARGUMENTS: ${{ inputs.arguments }}
      run: |
        read -ra arguments <<<"$ARGUMENTS"
        # On one stream, the report stays between the lines that turn workflow commands off and on.
        locklab check-app "${arguments[@]}" 2>&1
