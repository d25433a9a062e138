// Prints crypto/x509's verdict on each line of a file. A line has the base64 certificates of a client's chain, and
// then the trusted CA.
package main

import (
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"log"
	"os"
	"strings"
)

func verify(line string) error {
	var chain []*x509.Certificate
	for field := range strings.FieldsSeq(line) {
		der, err := base64.StdEncoding.DecodeString(field)
		if err != nil {
			log.Fatal(err)
		}
		certificate, err := x509.ParseCertificate(der)
		if err != nil {
			return err
		}
		chain = append(chain, certificate)
	}
	options := x509.VerifyOptions{
		Roots:         x509.NewCertPool(),
		Intermediates: x509.NewCertPool(),
		KeyUsages:     []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}
	options.Roots.AddCert(chain[len(chain)-1])
	for _, certificate := range chain[1 : len(chain)-1] {
		options.Intermediates.AddCert(certificate)
	}
	_, err := chain[0].Verify(options)
	return err
}

func main() {
	chains, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for line := range strings.Lines(string(chains)) {
		if err := verify(line); err != nil {
			fmt.Printf("%+q\n", err)
		} else {
			fmt.Println("accepted")
		}
	}
}
