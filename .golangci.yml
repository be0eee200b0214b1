version: "2"
linters:
  default: standard
  enable: [errorlint, forbidigo, lll, misspell, nolintlint, revive, unconvert, unparam, whitespace]
  settings:
    forbidigo:
      forbid:
        - pattern: '\.IsRegular$'
          msg: use regular.IsFile, which also accepts a file in OneDrive
    lll:
      line-length: 120
      tab-width: 4
    revive:
      rules:
        - name: exported
        - name: package-comments
  exclusions:
    rules:
      # A row of a table of text may be long: it starts with a string, perhaps after a key.
      - linters: [lll]
        source: '^\s*([\w.]+:\s+)?(lang\.Text)?\{*["`]'
      # The tests of the spelling check contain misspellings on purpose.
      - path: spelling_test\.go
        linters: [misspell]
      # A failed write to a closed pipe cannot be reported either.
      - path: tui/command/
        linters: [errcheck]
        text: "fmt.Fprint"
