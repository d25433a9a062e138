module interop-x509

go 1.27
