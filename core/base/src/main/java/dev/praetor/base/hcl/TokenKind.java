package dev.praetor.base.hcl;

/** Token kinds, named as they appear in errors. */
enum TokenKind {
    ILLEGAL,
    EOF,
    COMMENT,
    IDENT,
    NUMBER,
    FLOAT,
    BOOL,
    NULL,
    STRING,
    HEREDOC,
    LBRACK,
    LBRACE,
    COMMA,
    PERIOD,
    COLON,
    RBRACK,
    RBRACE,
    ASSIGN,
    ADD,
    SUB
}
